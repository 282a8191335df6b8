package dev.metallbj.image.training;

import dev.metallbj.speaker.Speaker;
import dev.metallbj.speaker.layer2.AnnouncerDependencies;
import dev.metallbj.speaker.layer2.AnnouncerSettings;

/** Runs the speaker on a {@link TrainingInterface} instead of the node's interfaces. */
public final class TrainingSpeaker {
    private TrainingSpeaker() {}

    /** Like {@link Speaker#main}. The flags must include an IPv4 {@code --ml-bindaddr}. */
    public static void main(String[] args) {
        Speaker.runAndExit(args, TrainingSpeaker::replaceInterfaces);
    }

    private static AnnouncerDependencies replaceInterfaces(AnnouncerSettings settings, AnnouncerDependencies real) {
        var training = new TrainingInterface(settings.gossipAddress().orElseThrow(), real.open());
        return new AnnouncerDependencies(
                real.cluster(),
                real.gossip(),
                training::links,
                training::carrier,
                real.neighborTable(),
                real.gateways(),
                training,
                real.inbox(),
                real.events(),
                real.announced(),
                real.nanoTime(),
                real.wallMillis());
    }
}
