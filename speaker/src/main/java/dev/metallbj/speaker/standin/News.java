package dev.metallbj.speaker.standin;

/**
 * What is worth telling of a node without a speaker.
 *
 * @param node whose name it is about
 */
public record News(String node, Kind kind) {
    /** What has happened. */
    public enum Kind {
        /** This node answers in its name from now on. */
        BEGUN("standIn"),
        /** Its speaker is back. */
        RETURNED("speakerReturned"),
        /** Kubernetes reports its Node as NotReady. */
        NOT_READY("nodeNotReady"),
        /** Its IPs have moved for another reason, such as a cordon. */
        MOVED("ipsMoved"),
        /** Its kernel does not answer any more. */
        SILENT("nodeSilent"),
        /** Its speaker has been away for too long, or has died too often. */
        TOO_LONG("limitReached"),
        /** The segment does not let frames in its name pass. */
        BLOCKED("framesBlocked");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        /** The word for logs. */
        @Override
        public String toString() {
            return text;
        }
    }
}
