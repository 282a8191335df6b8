/**
 * The simulated Kubernetes cluster: nodes, the API server, and the adapters that run the production code of the speaker
 * and the controller on them.
 */
@NullMarked
package dev.metallbj.lab.simulation.cluster;

import org.jspecify.annotations.NullMarked;
