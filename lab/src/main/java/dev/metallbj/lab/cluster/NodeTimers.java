package dev.metallbj.lab.cluster;

/** How often the kubelets report, and how soon Kubernetes misses their reports. */
enum NodeTimers {
    /** A node that is powered off becomes NotReady after 7 s. */
    SHORT("nodeLeaseDurationSeconds: 4\nnodeStatusUpdateFrequency: 2s\nnodeStatusReportFrequency: 30s", "1s", "6s"),
    /** The defaults of Kubernetes, with which that takes about 54 s. */
    DEFAULT("", "5s", "50s");

    final String kubeletConfiguration;
    final String monitorPeriod;
    final String gracePeriod;

    NodeTimers(String kubeletConfiguration, String monitorPeriod, String gracePeriod) {
        this.kubeletConfiguration = kubeletConfiguration;
        this.monitorPeriod = monitorPeriod;
        this.gracePeriod = gracePeriod;
    }
}
