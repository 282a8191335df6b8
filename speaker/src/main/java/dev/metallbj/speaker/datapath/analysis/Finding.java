package dev.metallbj.speaker.datapath.analysis;

/**
 * A data path problem.
 *
 * @param subject the interface, pool or Service concerned; together with the risk, it identifies the finding
 * @param text the problem and its consequence
 * @param remedy the suggested fix
 */
public record Finding(Risk risk, String subject, String text, String remedy) {
    /** Returns the text followed by the suggested fix. */
    public String message() {
        return text + ". " + remedy;
    }

    /** Returns an identifier that stays the same when details in the message change. */
    public String key() {
        return risk.label() + " " + subject;
    }
}
