package dev.metallbj.memberlist;

import java.net.InetAddress;

/** Allocates addresses in 127.0.0.0/8 that concurrent test runs on this machine do not use. */
final class Loopback {

    private static final String PREFIX = prefix();
    private static int last;

    private Loopback() {}

    /** Returns a new address. */
    static synchronized InetAddress next() {
        return InetAddress.ofLiteral(PREFIX + ++last);
    }

    /** Derives the second and third bytes from the process ID. */
    private static String prefix() {
        int process = (int) (ProcessHandle.current().pid() & 0x7fff) | 0x8000;
        return "127." + (process >> 8) + "." + (process & 0xff) + ".";
    }
}
