package io.aplomb.balancer.admin;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** HAProxy's commands for its own developers, which are refused with an alternative. */
final class UnsupportedCommands {
    private static final String INSTEAD_OF_TRACE =
            "Use 'option httplog', 'option log-health-checks' or 'filter trace'.";

    private static final Map<String, String> ALTERNATIVES =
            Map.of(
                    "trace", INSTEAD_OF_TRACE,
                    "show trace", INSTEAD_OF_TRACE,
                    "debug dev", "Only 'debug dev loop' exists, to test monitoring.",
                    "set profiling", "Set 'profiling.tasks' in the global section, and reload.",
                    "show fd", "Use 'ls -l /proc/PID/fd'.",
                    "show libs", "Use 'cat /proc/PID/maps'.",
                    "show pools", "Use 'show info', or 'jcmd PID GC.heap_info'.");

    private UnsupportedCommands() {}

    /** Returns the response to a line that begins with one of these commands. */
    static Optional<String> refusal(List<String> line) {
        for (Map.Entry<String, String> command : ALTERNATIVES.entrySet()) {
            if (Collections.indexOfSubList(line, List.of(command.getKey().split(" "))) == 0) {
                return Optional.of(
                        "'%s' is not supported. %s\n"
                                .formatted(command.getKey(), command.getValue()));
            }
        }
        return Optional.empty();
    }
}
