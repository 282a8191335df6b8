package dev.metallbj.lab.demo;

import dev.metallbj.lab.Lab;

/** A part of the demo that runs on its own cluster. */
sealed interface Act permits HomeClusterAct, LoadBalancerClassAct, FailoverAct, SplitBrainAct, BgpAct {
    /** Returns the heading to print. */
    String title();

    /** Returns the settings of the cluster that this act needs. */
    Lab.Builder cluster();

    /**
     * Runs the act on a freshly started cluster, and leaves the cluster running.
     *
     * @throws StepFailedException if a step fails, after the failure has been printed
     */
    void play(DemoCluster demo);
}
