/** Tests the components with a real Prometheus: discovery, scrapes, alerts, the dashboard and the metrics reference. */
@NullMarked
package dev.metallbj.lab.prometheus;

import org.jspecify.annotations.NullMarked;
