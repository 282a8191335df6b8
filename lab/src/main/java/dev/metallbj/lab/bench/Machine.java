package dev.metallbj.lab.bench;

import java.lang.management.ManagementFactory;

/**
 * Describes the machine that ran a benchmark, without identifying it.
 *
 * @param cores the CPUs available to the JVM
 * @param memoryMiB the total physical memory
 * @param kernel the kernel's name and version
 * @param java the JVM, which also runs the components
 */
record Machine(int cores, long memoryMiB, String kernel, String java) {
    static Machine current() {
        var system = ManagementFactory.getPlatformMXBean(com.sun.management.OperatingSystemMXBean.class);
        return new Machine(
                Runtime.getRuntime().availableProcessors(),
                system.getTotalMemorySize() >> 20,
                System.getProperty("os.name") + " " + release(System.getProperty("os.version")),
                System.getProperty("java.vm.name") + " " + Runtime.version());
    }

    /** Returns the major and minor version, without the vendor's suffix. */
    private static String release(String version) {
        String[] numbers = version.split("\\.");
        return numbers.length < 2 ? version : numbers[0] + "." + numbers[1];
    }

    /** Returns the one-minute load average. */
    static double load() {
        return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    }

    @Override
    public String toString() {
        return cores + " cores, " + memoryMiB + " MiB, " + kernel + ", " + java;
    }
}
