package io.aplomb.cluster.agent;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.NamedFiles;
import io.aplomb.linux.ChildProcess.Command;
import io.aplomb.linux.ProcessTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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

    /** The account that controls the file can name only its own processes. */
    private static void addPid(Path file, Set<Integer> pids) {
        try {
            SystemAccount account = SystemAccount.controlling(file);
            String content = new String(NamedFiles.read(file, account), StandardCharsets.UTF_8);
            String text = content.lines().findFirst().orElse("").strip();
            if (!text.isEmpty()
                    && text.length() < PID_DIGITS_LIMIT
                    && text.chars().allMatch(c -> c >= '0' && c <= '9')
                    && Integer.parseInt(text) > 1
                    && (!account.switched()
                            || ProcessTable.belongsTo(Integer.parseInt(text), account.uid()))) {
                pids.add(Integer.parseInt(text));
            }
        } catch (IOException unreadable) {
            // The daemon may write the file later, or never.
            return;
        }
    }
}
