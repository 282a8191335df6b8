package dev.metallbj.image.binary;

import dev.metallbj.controller.Controller;
import dev.metallbj.controller.InstallationCheck;
import dev.metallbj.image.training.TrainingSpeaker;
import dev.metallbj.runtime.cli.CommandLine;
import dev.metallbj.runtime.cli.StartupException;
import dev.metallbj.runtime.jvm.JarLauncher;
import dev.metallbj.speaker.Speaker;
import java.util.Arrays;

/** The native binary's entry point. The first argument selects the component, which receives the other arguments. */
public final class Launcher {
    private Launcher() {}

    /** Runs a component, and exits with its exit code. */
    public static void main(String[] args) throws StartupException, InterruptedException {
        System.setOut(new MissingMetadataLog(System.out));
        String[] flags = Arrays.stream(args).skip(1).toArray(String[]::new);
        switch (args.length == 0 ? "" : args[0]) {
            case "controller" -> Controller.main(flags);
            case "speaker" -> runSpeaker(flags);
            case "check" -> InstallationCheck.main(flags);
            default -> {
                System.err.println("usage: metallb controller|speaker|check [ARGUMENT...]");
                System.exit(CommandLine.MISUSED);
            }
        }
    }

    /** The build checks the binary that it ships, which cannot load a jar as {@link JarLauncher} does. */
    private static void runSpeaker(String[] flags) {
        if (TrainingSpeaker.class.getName().equals(System.getProperty(JarLauncher.CLASS_PROPERTY))) {
            TrainingSpeaker.main(flags);
        } else {
            Speaker.main(flags);
        }
    }
}
