package dev.metallbj.lab.router;

import java.util.Set;

/**
 * A path as the router reports it.
 *
 * @param asPath the AS numbers, separated by spaces
 * @param localPref the local preference, or 100 if the router shows none
 * @param communities in the form {@code 64512:1} or {@code 64512:1:2}
 */
public record ReceivedRoute(String nextHop, String asPath, long localPref, Set<String> communities) {}
