package dev.metallbj.runtime.log;

/** The values of {@code --log-level}. Each names the least severe level that is logged. */
public enum LogLevel {
    ALL,
    DEBUG,
    INFO,
    WARN,
    ERROR,
    NONE
}
