package io.aplomb.daemon.console;

import io.aplomb.daemon.config.ConfigRpc;
import io.aplomb.daemon.config.ConfiguredProcesses;
import io.aplomb.doctor.LocalDiagnostics;
import io.aplomb.doctor.hostconfig.HostConfigurator;
import io.aplomb.host.control.MachineServices;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.ProgramVersion;
import io.aplomb.monitoring.cli.MonitorStateDirectory;
import io.aplomb.monitoring.node.MonitorFiles;
import java.util.Map;

/**
 * The RPC services that every machine provides to the console. The daemon and the console share
 * this list.
 */
public final class ConsoleRpcServices {

    /**
     * The service that returns the machine's availability data; see {@link MonitorFiles#ledger}.
     */
    static final String LEDGER = "ledger";

    private ConsoleRpcServices() {}

    /**
     * Returns all services.
     *
     * @param environment the environment of the serving process
     */
    public static MachineServices of(Map<String, String> environment) {
        String name = EventJournal.nodeName(environment);
        String version = ProgramVersion.number();
        return MachineServices.of(environment)
                .with(
                        ConfigRpc.NAME,
                        arguments ->
                                ConfigRpc.handle(
                                        ConfiguredProcesses.machine(name, environment), arguments))
                .with(MachineLog.NAME, arguments -> MachineLog.handle(environment, arguments))
                .with(LEDGER, _ -> MonitorFiles.ledger(MonitorStateDirectory.of(environment)))
                .with(
                        LocalDiagnostics.SERVICE,
                        new LocalDiagnostics(environment, name, version)::handle)
                .with(
                        HostConfigurator.SERVICE,
                        new HostConfigurator(environment, name, version)::handle);
    }
}
