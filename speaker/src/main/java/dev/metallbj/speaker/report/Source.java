package dev.metallbj.speaker.report;

/** The part of a speaker that finds problems; each tells all of its own at once. */
public enum Source {
    /** The files that gossip is set up by. */
    GOSSIP_FILES,
    GOSSIP,
    OWNERSHIP_PROBES,
    DATA_PATH,
    ANNOUNCER,
    BGP_CONFIGURATION,
    BGP_SESSIONS,
    BGP_ROUTES
}
