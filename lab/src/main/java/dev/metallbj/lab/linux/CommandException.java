package dev.metallbj.lab.linux;

import java.util.List;

/** Thrown when a lab setup command fails. */
public final class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1;

    CommandException(List<String> argv, String what) {
        super("\"" + String.join(" ", argv) + "\" " + what);
    }
}
