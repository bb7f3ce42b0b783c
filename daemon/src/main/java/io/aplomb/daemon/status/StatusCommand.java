package io.aplomb.daemon.status;

import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.daemon.platform.AplombPlatform;
import io.aplomb.daemon.service.DaemonStatus;
import io.aplomb.host.control.ParallelCalls;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.rpc.Operation;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.ToIntFunction;

/**
 * The command {@code aplomb status}, which shows this machine and the others of its cluster. With a
 * subcommand or an option of {@code pcs status}, it is that command.
 */
public final class StatusCommand {

    /** Long enough to connect to another machine, and short enough for a person to wait. */
    private static final Duration MACHINE_TIMEOUT = Duration.ofSeconds(10);

    private final Map<String, String> environment;
    private final ToIntFunction<List<String>> pcsStatus;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * @param pcsStatus runs {@code pcs status} with the given arguments
     */
    public StatusCommand(
            Map<String, String> environment,
            ToIntFunction<List<String>> pcsStatus,
            PrintStream out,
            PrintStream err) {
        this.environment = new HashMap<>(environment);
        this.pcsStatus = pcsStatus;
        this.out = out;
        this.err = err;
    }

    /** Runs the command. Returns 1 if the status is unavailable or nothing runs on this machine. */
    public int run(List<String> arguments) {
        List<String> rest = new ArrayList<>(arguments);
        boolean json = rest.remove("--json");
        if (rest.size() == 2 && rest.getFirst().equals(StateDirectory.OPTION)) {
            environment.put(StateDirectory.VARIABLE, rest.getLast());
        } else if (!rest.isEmpty()) {
            return pcsStatus.applyAsInt(arguments);
        }
        try {
            SystemStatus status = collect(new AplombPlatform(environment));
            if (status.isEmpty()) {
                throw new IOException(
                        "no daemon runs here\n  start it: systemctl start aplomb, or: aplomb daemon &");
            }
            out.print(json ? Json.write(status) + "\n" : StatusText.of(status));
            out.flush();
            return 0;
        } catch (IOException failed) {
            err.println("Error: " + failed.getMessage());
            return 1;
        }
    }

    private static SystemStatus collect(AplombPlatform platform) throws IOException {
        PlatformSnapshot snapshot = platform.snapshot();
        List<Callable<SystemStatus.Daemon>> calls = new ArrayList<>();
        for (MachineStatus machine : snapshot.machines()) {
            if (machine.reachable()) {
                calls.add(() -> daemon(platform, machine.name()));
            }
        }
        return new SystemStatus(
                snapshot,
                ParallelCalls.invokeAll(calls, MACHINE_TIMEOUT).stream()
                        .flatMap(Optional::stream)
                        .toList());
    }

    private static SystemStatus.Daemon daemon(AplombPlatform platform, String machine)
            throws IOException {

        DaemonStatus status =
                platform.daemons().call(machine, DaemonStatus.REQUEST, Operation.EMPTY);
        return new SystemStatus.Daemon(machine, status.components(), status.internalErrors());
    }
}
