package dev.metallbj.election;

import java.util.HashSet;
import java.util.Set;

/** The network interfaces on which the winner announces an IP (behaviour 5.6). */
public sealed interface Interfaces {
    /** Every interface that the speaker uses. */
    Interfaces ALL = new All(Set.of());

    /** No interface. */
    Interfaces NONE = named(Set.of());

    /** Returns the interfaces with these names, which need not exist. */
    static Interfaces named(Set<String> names) {
        return new Named(names);
    }

    /** Returns every interface, of which advertisements also name these. */
    static Interfaces all(Set<String> names) {
        return names.isEmpty() ? ALL : new All(names);
    }

    /** Returns whether the interface is included. Does not allocate, so the capture threads may call it. */
    boolean contains(String name);

    /** Returns whether the interface is included although no advertisement names it. Does not allocate. */
    boolean isImplicit(String name);

    /** Returns the names that advertisements list. */
    Set<String> names();

    /** Returns whether an interface can be in both sets. {@link #ALL} and {@link #NONE} do not intersect. */
    boolean intersects(Interfaces other);

    /** Returns the union, as needed for an IP that two Services share. */
    Interfaces union(Interfaces other);

    private static Set<String> allNames(Interfaces one, Interfaces other) {
        Set<String> both = new HashSet<>(one.names());
        both.addAll(other.names());
        return both;
    }

    /**
     * See {@link Interfaces#ALL}.
     *
     * @param names those that other advertisements of the same IP list
     */
    record All(Set<String> names) implements Interfaces {
        public All {
            names = Set.copyOf(names);
        }

        @Override
        public boolean contains(String name) {
            return true;
        }

        @Override
        public boolean intersects(Interfaces other) {
            return !(other instanceof Named named) || !named.names.isEmpty();
        }

        @Override
        public boolean isImplicit(String name) {
            return !names.contains(name);
        }

        @Override
        public Interfaces union(Interfaces other) {
            return other.names().isEmpty() ? this : all(allNames(this, other));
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
        public boolean isImplicit(String name) {
            return false;
        }

        @Override
        public Interfaces union(Interfaces other) {
            return other instanceof All ? other.union(this) : named(allNames(this, other));
        }
    }
}
