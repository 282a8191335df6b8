package dev.metallbj.lab.simulation.check;

/** An invariant that did not hold. */
public record Violation(Invariant invariant, String message) {
    @Override
    public String toString() {
        return invariant + ": " + message;
    }
}
