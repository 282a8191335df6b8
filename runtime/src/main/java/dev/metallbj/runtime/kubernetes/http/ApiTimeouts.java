package dev.metallbj.runtime.kubernetes.http;

import java.time.Duration;

/**
 * The timeouts of a Kubernetes client. Only tests use other values than {@link #DEFAULT}.
 *
 * @param response how long to wait for the headers of a response, and then for each part of its body
 * @param watchIdle how long a watch may receive nothing before it is restarted
 * @param staleCache how long a lost watch may fail to recover before its cache is reported as stale
 */
public record ApiTimeouts(Duration response, Duration watchIdle, Duration staleCache) {

    /**
     * The response timeout equals the time for which the JDK keeps an idle connection. If all connections die at once,
     * the idle ones are therefore closed before the retry. The API server sends a bookmark on each watch every minute;
     * the other 15 s allow for load on both sides.
     */
    public static final ApiTimeouts DEFAULT =
            new ApiTimeouts(Duration.ofSeconds(30), Duration.ofSeconds(75), Duration.ofSeconds(15));
}
