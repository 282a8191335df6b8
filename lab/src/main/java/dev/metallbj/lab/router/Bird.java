package dev.metallbj.lab.router;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.Host;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs BIRD 2 with BFD. It installs its IPv4 routes in the kernel. */
public final class Bird extends Router {
    public Bird(Lab lab, Host host) {
        super(lab.processes(), host, "bird.conf");
    }

    @Override
    void launch(String configuration) {
        daemon(
                "bird",
                "bird",
                "-f",
                "-c",
                write("bird.conf", "log stderr all;\n" + configuration),
                "-s",
                file("bird.ctl"));
    }

    /** Returns the output of a birdc command. */
    public String birdc(String command) {
        return Commands.run("birdc", "-s", file("bird.ctl"), command);
    }

    /** Returns the number of BFD sessions that are up. */
    public long bfdSessionsUp() {
        return birdc("show bfd sessions")
                .lines()
                .filter(line -> line.contains(" Up "))
                .count();
    }

    @Override
    public Set<ReceivedRoute> routes(String prefix) {
        return Stream.of(birdc("show route all where net = " + prefix).split("BGP.origin"))
                .skip(1)
                .map(path -> new ReceivedRoute(
                        matches("BGP.next_hop: (\\S+)", path).findFirst().orElseThrow(),
                        matches("BGP.as_path: (.*)", path).findFirst().orElse(""),
                        Long.parseLong(matches("BGP.local_pref: (\\d+)", path)
                                .findFirst()
                                .orElse("100")),
                        matches("\\((\\d+,[\\d, ]+)\\)", path)
                                .map(one -> one.replaceAll(", ?", ":"))
                                .collect(Collectors.toSet())))
                .collect(Collectors.toSet());
    }

    private static Stream<String> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1));
    }
}
