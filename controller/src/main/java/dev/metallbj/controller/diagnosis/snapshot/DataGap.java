package dev.metallbj.controller.diagnosis.snapshot;

/**
 * Data that is missing from a snapshot.
 *
 * @param permission the RBAC permission that the controller lacks; empty if the data is still loading or has no CRD
 */
public record DataGap(Topic topic, String permission) {
    /** The endpoints are about to be known. Until then, a missing announcement may be intended. */
    public static final DataGap LOADING_ENDPOINTS = new DataGap(Topic.ENDPOINTS, "");

    /** The kind of data. */
    public enum Topic {
        NODES,
        ADVERTISEMENTS,
        SPEAKER_REPORTS,
        ENDPOINTS,
        ANNOUNCEMENTS,
        BGP,
        EVENTS,
        INSTALLATION
    }
}
