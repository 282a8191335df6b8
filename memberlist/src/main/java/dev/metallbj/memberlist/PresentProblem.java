package dev.metallbj.memberlist;

/**
 * An ongoing problem.
 *
 * @param about the affected member's name or address; empty if there is no single one
 * @param text the description from when it was first detected, with names and addresses
 */
public record PresentProblem(Problem problem, String about, String text) {}
