package dev.metallbj.speaker.status;

/** A component of the speaker that detects problems. Each report replaces all earlier problems of that component. */
public enum ProblemSource {
    /** The gossip configuration files. */
    GOSSIP_FILES,
    GOSSIP,
    OWNERSHIP_PROBES,
    DATA_PATH,
    ANNOUNCER,
    BGP_CONFIGURATION,
    BGP_SESSIONS,
    BGP_ROUTES
}
