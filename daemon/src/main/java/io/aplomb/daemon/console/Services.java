package io.aplomb.daemon.console;

import io.aplomb.daemon.config.ConfiguredProcesses;
import io.aplomb.daemon.config.MachineWords;
import io.aplomb.doctor.HouseDoctor;
import io.aplomb.doctor.hostconfig.HouseSystem;
import io.aplomb.host.control.MachineServices;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.ProgramVersion;
import io.aplomb.monitoring.cli.MonitorFolder;
import io.aplomb.monitoring.node.MonitorFiles;
import java.util.Map;

/** The RPC services that every machine provides to the console. The daemon and the console share this list. */
public final class Services {

    /** The service that returns the machine's availability data; see {@link MonitorFiles#ledger}. */
    static final String LEDGER = "ledger";

    private Services() {}

    /** Returns all services. @param environment the environment of the serving process */
    public static MachineServices of(Map<String, String> environment) {
        String name = EventJournal.nodeName(environment);
        String version = ProgramVersion.number();
        return MachineServices.of(environment)
                .with(
                        MachineWords.NAME,
                        words ->
                                MachineWords.answer(
                                        ConfiguredProcesses.machine(name, environment), words))
                .with(MachineLog.NAME, words -> MachineLog.answer(environment, words))
                .with(LEDGER, _ -> MonitorFiles.ledger(MonitorFolder.of(environment)))
                .with(HouseDoctor.SERVICE, new HouseDoctor(environment, name, version)::answer)
                .with(HouseSystem.SERVICE, new HouseSystem(environment, name, version)::answer);
    }
}
