package dev.metallbj.memberlist.state;

/** Generates ping sequence numbers, which are unique among the outstanding pings. */
final class SequenceGenerator {
    private static final long MASK = 0xffff_ffffL;

    private long last;

    /**
     * @param start a random value, so that acks for a previous process do not match
     */
    SequenceGenerator(long start) {
        this.last = start & MASK;
    }

    long next() {
        last = last + 1 & MASK;
        return last;
    }
}
