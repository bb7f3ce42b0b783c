package io.aplomb.balancer.expr.facts;

import org.jspecify.annotations.Nullable;

/** Properties of the running process. */
public interface ProcessFacts {

    /** Returns the host name used in log lines. */
    String hostName();

    /** Returns the name set by the {@code node} directive, or else the host name. */
    String nodeName();

    /** Returns the process id. */
    long pid();

    /** Returns the number of processes, which is always 1. */
    int processCount();

    /** Returns the one-based number of this process. */
    int processNumber();

    /** Returns the zero-based index of the calling event loop. */
    int threadIndex();

    /** Returns whether the process is draining connections before it exits. */
    boolean stopping();

    /** Returns an environment variable, or null. */
    @Nullable String environment(String name);
}
