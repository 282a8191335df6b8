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
        /** Includes the Namespaces. These caches are loaded together, and the controller is not ready without them. */
        SERVICES("the Services and pools"),
        NODES("the Nodes"),
        SPEAKER_PODS("the speaker Pods"),
        ADVERTISEMENTS("the L2Advertisements"),
        SPEAKER_REPORTS("the speakers' ConfigurationStates"),
        ENDPOINTS("the EndpointSlices"),
        ANNOUNCEMENTS("the Service statuses"),
        BGP("the BGP resources"),
        EVENTS("the Events"),
        INSTALLATION("the installation's objects");

        private final String phrase;

        Topic(String phrase) {
            this.phrase = phrase;
        }

        /** Returns the name of the data for use in a sentence. */
        public String phrase() {
            return phrase;
        }
    }
}
