package dev.metallbj.lab.simulation.scripted;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Samples the speakers' replies, and records moves, outages and duplicates since the last reset, in milliseconds. */
final class ReplyRecorder {
    /** A speaker that replies for an IP. The receiver gets the traffic, and is another node for a stand-in. */
    record Reply(String speaker, String receiver) {}

    private enum Symptom {
        NO_REPLY,
        SEVERAL_SPEAKERS,
        SEVERAL_RECEIVERS
    }

    private static final class Watched {
        /** When each current symptom was last absent. */
        final Map<Symptom, Long> since = new EnumMap<>(Symptom.class);

        String owner = "";
    }

    private final Cluster cluster;
    private final Map<IpAddress, Watched> ips = new LinkedHashMap<>();
    private final Map<IpAddress, List<String>> moves = new TreeMap<>();
    private final Map<Symptom, Long> longest = new EnumMap<>(Symptom.class);
    private long lastSample;

    ReplyRecorder(Cluster cluster) {
        this.cluster = cluster;
    }

    void watch(IpAddress ip) {
        ips.putIfAbsent(ip, new Watched());
    }

    void reset() {
        moves.clear();
        longest.clear();
        ips.values().forEach(watched -> watched.since.clear());
    }

    /** The replies that a request for the IP would get now. */
    List<Reply> replies(IpAddress ip) {
        List<Reply> replies = new ArrayList<>(2);
        for (Node node : cluster.nodes()) {
            node.speaker()
                    .flatMap(speaker -> speaker.replyFor(ip, node.servicePorts().getFirst()))
                    .ifPresent(mac -> replies.add(new Reply(
                            node.name(), cluster.nodeOf(mac).orElseThrow().name())));
        }
        return replies;
    }

    void sample() {
        long now = cluster.scheduler().elapsed() / Scheduler.MILLISECOND;
        ips.forEach((ip, watched) -> {
            List<Reply> replies = replies(ip);
            Optional<String> receiver = soleReceiver(replies);
            track(watched, Symptom.NO_REPLY, replies.isEmpty(), now);
            track(watched, Symptom.SEVERAL_SPEAKERS, replies.size() > 1, now);
            track(watched, Symptom.SEVERAL_RECEIVERS, replies.size() > 1 && receiver.isEmpty(), now);
            if (receiver.isPresent() && !receiver.get().equals(watched.owner)) {
                String move = watched.owner + ">" + receiver.get();
                cluster.timeline().add("  " + ip + " " + move);
                moves.computeIfAbsent(ip, _ -> new ArrayList<>()).add(move + " at " + now);
                watched.owner = receiver.get();
            }
        });
        lastSample = now;
    }

    /** For each IP, the last node to which all its replies led. */
    List<String> owners() {
        return ips.values().stream().map(watched -> watched.owner).toList();
    }

    /** The changes of owner, for the IPs that had any. */
    Map<IpAddress, List<String>> moves() {
        return moves;
    }

    int moveCount() {
        return moves.values().stream().mapToInt(List::size).sum();
    }

    /** The longest time for which no speaker replied for an IP. */
    long longestOutage() {
        return longest.getOrDefault(Symptom.NO_REPLY, 0L);
    }

    /** The longest time for which several speakers replied for an IP, even with the same MAC address. */
    long longestDuplicate() {
        return longest.getOrDefault(Symptom.SEVERAL_SPEAKERS, 0L);
    }

    /** The longest time for which the replies for an IP led to different nodes. */
    long longestConflict() {
        return longest.getOrDefault(Symptom.SEVERAL_RECEIVERS, 0L);
    }

    private void track(Watched watched, Symptom symptom, boolean isPresent, long now) {
        if (isPresent) {
            longest.merge(symptom, now - watched.since.computeIfAbsent(symptom, _ -> lastSample), Math::max);
        } else {
            watched.since.remove(symptom);
        }
    }

    private static Optional<String> soleReceiver(List<Reply> replies) {
        for (Reply reply : replies) {
            if (!reply.receiver.equals(replies.getFirst().receiver)) {
                return Optional.empty();
            }
        }
        return replies.isEmpty() ? Optional.empty() : Optional.of(replies.getFirst().receiver);
    }
}
