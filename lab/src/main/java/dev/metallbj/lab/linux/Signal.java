package dev.metallbj.lab.linux;

/** The signals that the lab sends (signal(7), with the numbers of x86 and ARM). */
public enum Signal {
    /** Ctrl-C. */
    INT(2),
    /** Requests a graceful shutdown. */
    TERM(15),
    /** Simulates a crash. */
    KILL(9),
    /** Simulates a hang, until {@link #CONT}. */
    STOP(19),
    /** Resumes a process after {@link #STOP}. */
    CONT(18);

    private final int number;

    Signal(int number) {
        this.number = number;
    }

    int number() {
        return number;
    }
}
