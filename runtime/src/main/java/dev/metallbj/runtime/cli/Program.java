package dev.metallbj.runtime.cli;

/** The body of a component, which runs after its command line has been parsed. */
@FunctionalInterface
public interface Program {

    /**
     * Runs the component on the calling thread until it exits.
     *
     * @return the exit code of the process
     * @throws UsageException if valid flags conflict with each other (exit code 2)
     * @throws StartupException if the environment prevents the start (exit code 1)
     */
    int run(Arguments arguments) throws UsageException, StartupException;
}
