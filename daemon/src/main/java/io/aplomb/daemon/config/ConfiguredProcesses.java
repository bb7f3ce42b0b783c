package io.aplomb.daemon.config;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.host.control.ControlSocketDirectory;
import io.aplomb.host.control.ManagedService;
import io.aplomb.host.control.ProcessRegistry;
import io.aplomb.host.control.ProcessStatusReport;
import io.aplomb.host.process.StateLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Finds this user's local processes that were started with configuration files, through their
 * control sockets.
 */
public final class ConfiguredProcesses {

    /** The configuration language of each component. */
    private static final Map<String, String> LANGUAGES =
            Map.of("proxy", "haproxy", "vrrp", "keepalived", "mon", "mon");

    private ConfiguredProcesses() {}

    /**
     * Returns the configuration documents of this machine.
     *
     * @param name the machine's name
     * @param environment locates its processes and the history directory
     * @throws IOException if there is no directory for histories
     */
    public static MachineDocuments machine(String name, Map<String, String> environment)
            throws IOException {
        Path state =
                StateLocation.of(environment)
                        .orElseThrow(
                                () ->
                                        new IOException(
                                                "no directory for histories: HOME is not set"));
        // Another user's process could name a file that its user may not read, and obtain it
        // through this process.
        ControlSocketDirectory sockets = new ControlSocketDirectory(environment);
        return new LocalDocuments(
                name,
                state.resolve("documents"),
                () -> find(sockets, ProcessRegistry.entries(environment)),
                CompletableFuture.delayedExecutor(
                        FileDocument.TIME_TO_CONFIRM.toMillis(), TimeUnit.MILLISECONDS),
                InstantSource.system());
    }

    /** A process that has dropped privileges may be compromised: only registered files count. */
    private static List<ConfiguredProcess> find(
            ControlSocketDirectory sockets, List<ProcessRegistry.Entry> registered) {
        List<ConfiguredProcess> found = new ArrayList<>();
        for (ControlSocketDirectory.Running running : sockets.running()) {
            ProcessStatusReport process = running.status();
            String language = LANGUAGES.get(process.component());
            if (language != null) {
                found.add(
                        new ConfiguredProcess(
                                language,
                                process.configuration().stream()
                                        .map(Path::of)
                                        .filter(
                                                file ->
                                                        registered.stream()
                                                                .anyMatch(
                                                                        entry ->
                                                                                entry.covers(file)))
                                        .toList(),
                                new ControlSocketProcess(
                                        running.service(),
                                        process.component(),
                                        process.processId())));
            }
        }
        return found;
    }

    private record ControlSocketProcess(ManagedService service, String component, long processId)
            implements ReloadableProcess {

        @Override
        public String name() {
            return component + " " + processId;
        }

        @Override
        public ActionOutcome check(Path file, byte[] content) throws IOException {
            return service.check(file, content);
        }

        @Override
        public ActionOutcome reload() throws IOException {
            return service.reload();
        }
    }
}
