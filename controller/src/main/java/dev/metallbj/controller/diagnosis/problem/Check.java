package dev.metallbj.controller.diagnosis.problem;

import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
import java.util.List;

/** A group of checks, as {@code doctor} lists it. */
public enum Check {
    INSTALLATION("Installation"),
    NODES("Nodes and speakers"),
    CONFIGURATION("Configuration"),
    ALLOCATION("IP allocation"),
    ANNOUNCEMENTS("Announcements"),
    GOSSIP("Gossip"),
    NODE_NETWORKING("Node networking"),
    BGP("BGP");

    private final String title;

    Check(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    /** Returns the data without which the check cannot pass. */
    public List<Topic> inputs() {
        return switch (this) {
            case INSTALLATION -> List.of(Topic.INSTALLATION);
            case NODES, GOSSIP, NODE_NETWORKING -> List.of(Topic.NODES, Topic.SPEAKER_PODS, Topic.SPEAKER_REPORTS);
            case CONFIGURATION -> List.of(Topic.NODES, Topic.SPEAKER_PODS, Topic.ADVERTISEMENTS);
            case ALLOCATION -> List.of();
            case ANNOUNCEMENTS -> List.of(Topic.ANNOUNCEMENTS);
            case BGP -> List.of(Topic.BGP);
        };
    }
}
