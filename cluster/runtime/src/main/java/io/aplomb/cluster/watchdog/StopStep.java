package io.aplomb.cluster.watchdog;

import io.aplomb.base.Check;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One way for the lease watchdog to stop or demote a resource. */
public sealed interface StopStep {

    /** Returns the time after which the step counts as failed. */
    long timeoutMs();

    /**
     * Runs a program, such as an agent's {@code stop} action. Exit status 0 means success. On
     * timeout, the program and its descendants are killed.
     *
     * @param arguments the program and its arguments
     * @param environment the complete environment; nothing is inherited
     */
    record Command(List<String> arguments, Map<String, String> environment, long timeoutMs)
            implements StopStep {
        public Command {
            Check.argument(!arguments.isEmpty(), "the command must not be empty");
            arguments = List.copyOf(arguments);
            environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
        }
    }

    /**
     * Terminates processes with SIGTERM followed by SIGKILL.
     *
     * @param graceMs the time between the two signals, or 0 to send SIGKILL immediately
     */
    record Kill(Target target, long graceMs, long timeoutMs) implements StopStep {}

    /** A set of processes to signal. */
    sealed interface Target {}

    /**
     * A process group. It matches if its leader has the given start time, or if the leader has
     * exited and members remain.
     *
     * @param startTicks the leader's {@link io.aplomb.linux.ProcessStatus#startTicks}
     */
    record Group(int leader, long startTicks) implements Target {}

    /** All processes of a session, matched in the same way as a {@link Group}. */
    record Session(int leader, long startTicks) implements Target {}

    /**
     * All processes of a version 2 control group.
     *
     * @param path an absolute path below {@code /sys/fs/cgroup}
     */
    record ControlGroup(String path) implements Target {}

    /**
     * All processes whose environment contains both entries, and their descendants regardless of
     * environment. Other users must be unable to guess one of the entries.
     */
    record Marked(String first, String second) implements Target {}

    /**
     * The process named in a PID file and its descendants, or none if the file does not exist. A
     * second line, if there is one, has the process's start time in clock ticks.
     *
     * @param path an absolute path, which no other account controls
     */
    record PidFile(String path) implements Target {}
}
