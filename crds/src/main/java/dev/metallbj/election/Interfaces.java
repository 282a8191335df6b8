package dev.metallbj.election;

import java.util.HashSet;
import java.util.Set;

/** The network interfaces on which the winner announces an IP (behaviour 5.6). */
public sealed interface Interfaces {
    /** Every interface that the speaker uses. */
    Interfaces ALL = new All();

    /** No interface. */
    Interfaces NONE = named(Set.of());

    /** Returns the interfaces with these names, which need not exist. */
    static Interfaces named(Set<String> names) {
        return new Named(names);
    }

    /** Returns whether the interface is included. Does not allocate, so the capture threads may call it. */
    boolean contains(String name);

    /** Returns whether an interface can be in both sets. {@link #ALL} and {@link #NONE} do not intersect. */
    boolean intersects(Interfaces other);

    /** Returns the union, as needed for an IP that two Services share. */
    Interfaces union(Interfaces other);

    /** See {@link Interfaces#ALL}. */
    record All() implements Interfaces {
        @Override
        public boolean contains(String name) {
            return true;
        }

        @Override
        public boolean intersects(Interfaces other) {
            return !(other instanceof Named named) || !named.names.isEmpty();
        }

        @Override
        public Interfaces union(Interfaces other) {
            return this;
        }
    }

    /** See {@link Interfaces#named}. */
    record Named(Set<String> names) implements Interfaces {
        public Named {
            names = Set.copyOf(names);
        }

        @Override
        public boolean contains(String name) {
            return names.contains(name);
        }

        @Override
        public boolean intersects(Interfaces other) {
            for (String name : names) {
                if (other.contains(name)) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public Interfaces union(Interfaces other) {
            return switch (other) {
                case All all -> all;
                case Named(Set<String> more) -> {
                    Set<String> both = new HashSet<>(names);
                    both.addAll(more);
                    yield new Named(both);
                }
            };
        }
    }
}
