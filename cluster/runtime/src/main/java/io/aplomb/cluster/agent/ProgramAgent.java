package io.aplomb.cluster.agent;

import io.aplomb.linux.ChildProcess.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Shared code for agents that are external programs. */
final class ProgramAgent {

    /** Names of the parameters with which agents specify a daemon's PID file. */
    private static final List<String> PID_FILES = List.of("pid", "pidfile", "pid_file", "PIDFILE");

    private static final int PID_DIGITS_LIMIT = 10;

    private ProgramAgent() {}

    static Command command(Path program, Map<String, String> environment, String... arguments) {
        return new Command(
                program.toString(), commandLine(program, arguments), environment, "/", null);
    }

    static List<String> commandLine(Path program, String... arguments) {
        List<String> all = new java.util.ArrayList<>();
        all.add(program.toString());
        all.addAll(List.of(arguments));
        return all;
    }

    /** Returns the PIDs in the PID files that a call's parameters name. */
    static Set<Integer> pidFiles(AgentCall call) {
        Set<Integer> pids = new HashSet<>();
        for (String name : PID_FILES) {
            call.parameter(name)
                    .filter(file -> file.startsWith("/"))
                    .ifPresent(file -> addPid(Path.of(file), pids));
        }
        return pids;
    }

    private static void addPid(Path file, Set<Integer> pids) {
        try {
            String text = Files.readString(file).lines().findFirst().orElse("").strip();
            if (!text.isEmpty()
                    && text.length() < PID_DIGITS_LIMIT
                    && text.chars().allMatch(c -> c >= '0' && c <= '9')
                    && Integer.parseInt(text) > 1) {
                pids.add(Integer.parseInt(text));
            }
        } catch (IOException unreadable) {
            // The daemon may write the file later, or never.
            return;
        }
    }
}
