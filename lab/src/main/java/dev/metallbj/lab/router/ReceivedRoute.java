package dev.metallbj.lab.router;

import java.util.Set;

/**
 * One path, as a router itself tells it.
 *
 * @param asPath numbers with blanks between them
 * @param localPref 100 where the router shows none
 * @param communities as {@code 64512:1} and {@code 64512:1:2}
 */
public record ReceivedRoute(String nextHop, String asPath, long localPref, Set<String> communities) {}
