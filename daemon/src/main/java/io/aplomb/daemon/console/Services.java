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

/** What every machine does for the console. One list, for the daemon and the console itself. */
public final class Services {

    /** What the machine has measured, as {@link MonitorFiles#ledger} has it. */
    static final String LEDGER = "ledger";

    private Services() {}

    /**
     * All of it.
     *
     * @param environment of the process that answers
     */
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
