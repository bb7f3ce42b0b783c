package io.aplomb.daemon.status;

import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.verdict.PlatformVerdict;
import io.aplomb.daemon.capability.DaemonContext;
import io.aplomb.daemon.platform.AplombPlatform;
import io.aplomb.daemon.service.DaemonStatus;
import io.aplomb.host.control.ParallelCalls;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.AdminClient.NotListeningException;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.rpc.RpcClient;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToIntFunction;

/**
 * The command {@code aplomb status}, which shows this machine and the others of its cluster. With a
 * subcommand or another option of {@code pcs status}, it is that command.
 */
public final class StatusCommand {

    /** Long enough to connect to another machine, and short enough for a person to wait. */
    private static final Duration MACHINE_TIMEOUT = Duration.ofSeconds(3);

    /** A daemon that hangs must not make a monitor hang. */
    private static final Duration TOTAL_TIMEOUT = Duration.ofSeconds(15);

    /** The daemon has loaded and compiled the checks, which takes a new process much longer. */
    private static final Operation<Operation.Empty, Output> SUMMARY =
            new Operation<>("status.summary", Operation.Empty.class, Output.class);

    private record Output(String text, int exitCode) {
        Output(String text, SystemStatus status) {
            this(text, VerdictText.Level.of(status.verdict()).exitCode());
        }
    }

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

    /**
     * Runs the command. Returns 0 without a problem, 1 if the platform serves despite a problem, 2
     * for an outage, and 3 if the status is unavailable.
     */
    public int run(List<String> arguments) {
        List<String> rest = new ArrayList<>(arguments);
        boolean json = rest.remove("--json");
        boolean full = rest.remove("--full");
        if (rest.size() == 2 && rest.getFirst().equals(StateDirectory.OPTION)) {
            environment.put(StateDirectory.VARIABLE, rest.getLast());
        } else if (!rest.isEmpty()) {
            return pcsStatus.applyAsInt(arguments);
        }
        try {
            Output output = inTime(() -> output(json, full));
            out.print(output.text());
            out.flush();
            return output.exitCode();
        } catch (IOException failed) {
            err.println("Error: " + failed.getMessage());
            return VerdictText.Level.UNKNOWN.exitCode();
        }
    }

    /** Lets a daemon's admin socket answer the command without options. */
    public static void addHandler(Operations admin, DaemonContext.Snapshots snapshots) {
        admin.on(
                SUMMARY,
                _ -> {
                    PlatformSnapshot snapshot = snapshot(snapshots);
                    if (snapshot.cluster() == null) {
                        throw CallFailedException.unavailable("the cluster is not running");
                    }
                    SystemStatus status = new SystemStatus(snapshot, List.of());
                    return new Output(text(status, false), status);
                });
    }

    private Output output(boolean json, boolean full) throws IOException, InterruptedException {
        if (!json && !full) {
            try {
                return RpcClient.of(StateDirectory.of(environment).socket())
                        .call(SUMMARY, Operation.EMPTY);
            } catch (NotListeningException | CallFailedException _) {
                // There is no daemon or no cluster, or the daemon has an earlier version.
            }
        }
        SystemStatus status = collect(new AplombPlatform(environment), json || full);
        if (status.isEmpty()) {
            throw new IOException(
                    "no daemon runs here\n  start it: systemctl start aplomb, or: aplomb daemon &");
        }
        return new Output(json ? Json.write(status) + "\n" : text(status, full), status);
    }

    private static String text(SystemStatus status, boolean full) {
        String name = status.platform().name();
        return full
                ? VerdictText.withoutParts(name, status.verdict()) + "\n" + StatusText.of(status)
                : VerdictText.of(name, status.verdict());
    }

    private static Output inTime(Callable<Output> query) throws IOException {
        FutureTask<Output> task = new FutureTask<>(query);
        Thread.ofPlatform().daemon().start(task);
        try {
            return task.get(TOTAL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException cause) {
                throw new IOException(cause.getMessage(), failed);
            }
            throw new IllegalStateException(failed);
        } catch (TimeoutException late) {
            throw new IOException(
                    "the daemon of this machine does not answer; ask another machine", late);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        }
    }

    /** Confirms an outage, because a cached snapshot can show one that has ended. */
    static PlatformSnapshot snapshot(DaemonContext.Snapshots snapshots)
            throws IOException, InterruptedException {
        return snapshots.takeConfirmed(
                first -> PlatformVerdict.of(first).state() == PlatformVerdict.ServiceState.DOWN);
    }

    private static SystemStatus collect(AplombPlatform platform, boolean allDaemons)
            throws IOException, InterruptedException {
        PlatformSnapshot snapshot = snapshot(platform::snapshot);
        List<Callable<SystemStatus.Daemon>> calls = new ArrayList<>();
        for (MachineStatus machine : snapshot.machines()) {
            if (machine.reachable() && (allDaemons || snapshot.cluster() == null)) {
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
