package io.aplomb.vip.node;

import io.aplomb.linux.RunningProcess;
import io.aplomb.vip.model.TrackProcess;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Matcher for the processes of a {@code vrrp_track_process} block. Immutable. */
final class ProcessPattern {

    /** The kernel's limit on process name length (TASK_COMM_LEN without the NUL). */
    private static final int NAME_BYTES = 15;

    private final TrackProcess wanted;
    private final String name;

    ProcessPattern(TrackProcess wanted) {
        this.wanted = wanted;
        this.name = truncate(wanted.command());
    }

    private static String truncate(String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        return bytes.length <= NAME_BYTES
                ? name
                : new String(Arrays.copyOf(bytes, NAME_BYTES), StandardCharsets.UTF_8);
    }

    boolean matches(RunningProcess process) {
        if (!wanted.fullCommand()) {
            return process.name().equals(name);
        }
        List<String> line = process.commandLine();
        return !line.isEmpty()
                && line.getFirst().equals(wanted.command())
                && parametersMatch(line.subList(1, line.size()));
    }

    private boolean parametersMatch(List<String> actual) {
        List<String> configured = wanted.parameters();
        return switch (wanted.parameterMatch()) {
            case NONE -> true;
            case EXACT -> actual.equals(configured);
            case PARTIAL -> startsWith(actual, configured);
            case INITIAL -> {
                int last = configured.size() - 1;
                yield actual.size() > last
                        && startsWith(actual, configured.subList(0, last))
                        && actual.get(last).startsWith(configured.get(last));
            }
        };
    }

    private static boolean startsWith(List<String> actual, List<String> prefix) {
        return actual.size() >= prefix.size() && actual.subList(0, prefix.size()).equals(prefix);
    }
}
