package io.aplomb.daemon.platform;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.daemon.config.ConfigRpc;
import io.aplomb.daemon.config.ConfiguredProcesses;
import io.aplomb.doctor.LocalDiagnostics;
import io.aplomb.doctor.hostconfig.HostConfigurator;
import io.aplomb.host.control.ControlSocketDirectory;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.ProgramVersion;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Operations;
import io.aplomb.monitoring.cli.MonitorStateDirectory;
import io.aplomb.monitoring.node.MonitorFiles;
import java.util.Map;
import java.util.Optional;

/**
 * The RPC services that every machine provides to the console. The daemon and the console share
 * this list.
 */
public final class ConsoleRpcServices {

    /** The request that executes an action on the machine's processes. */
    public static final Operation<Act, Outcome> ACT =
            new Operation<>("machine.act", Act.class, Outcome.class);

    /** The request for the machine's availability data; see {@link MonitorFiles#ledger}. */
    static final Operation<Empty, String> LEDGER =
            new Operation<>("machine.ledger", Empty.class, String.class);

    record Act(Action action, String author) {}

    /** An outcome, which is empty if the action applies to nothing on the machine. */
    record Outcome(Optional<ActionOutcome> outcome) {}

    private ConsoleRpcServices() {}

    /**
     * Returns the handlers of all services.
     *
     * @param environment the environment of the serving process
     */
    public static Operations of(Map<String, String> environment) {
        String name = EventJournal.nodeName(environment);
        String version = ProgramVersion.number();
        ControlSocketDirectory sockets = new ControlSocketDirectory(environment);
        Operations operations = new Operations();
        new HostConfigurator(environment, name, version).addHandlers(operations);
        return ConfigRpc.addHandlers(
                        operations, () -> ConfiguredProcesses.machine(name, environment))
                .on(ACT, request -> new Outcome(sockets.act(request.action(), request.author())))
                .on(MachineLog.READ, lines -> MachineLog.read(environment, lines))
                .on(LEDGER, _ -> MonitorFiles.ledger(MonitorStateDirectory.of(environment)))
                .on(
                        LocalDiagnostics.REPORT,
                        new LocalDiagnostics(environment, name, version)::report);
    }
}
