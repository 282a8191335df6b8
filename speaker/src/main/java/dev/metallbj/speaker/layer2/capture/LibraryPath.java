package dev.metallbj.speaker.layer2.capture;

/**
 * Sets the path in which JNA searches for libpcap. By default JNA runs ldconfig, which costs a process at each start
 * and a thread that lingers for a minute.
 */
final class LibraryPath {
    private static final String PROPERTY = "jna.platform.library.path";

    private LibraryPath() {}

    /**
     * Sets the standard library directories, unless the path is already set. Call it before the first use of pcap4j.
     */
    static void name() {
        if (System.getProperty(PROPERTY) == null) {
            System.setProperty(PROPERTY, folders(System.getProperty("os.arch", "")));
        }
    }

    /**
     * Returns Debian's multiarch directories, then those of other distributions.
     *
     * @param architecture Java's name for the CPU architecture
     */
    static String folders(String architecture) {
        String debian = switch (architecture) {
            case "amd64" -> "x86_64-linux-gnu";
            case "arm" -> "arm-linux-gnueabihf";
            default -> architecture + "-linux-gnu";
        };
        return "/usr/lib/" + debian + ":/lib/" + debian + ":/usr/lib64:/lib64:/usr/lib:/lib";
    }
}
