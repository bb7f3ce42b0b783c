package io.aplomb.daemon.config;

import io.aplomb.api.platform.Outcome;
import io.aplomb.host.control.Desks;
import io.aplomb.host.control.ProcessPart;
import io.aplomb.host.process.StateFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Finds this user's local processes that were started with configuration files, through their control sockets. */
public final class ConfiguredProcesses {

    /** The configuration language of each component. */
    private static final Map<String, String> LANGUAGES =
            Map.of("proxy", "haproxy", "vrrp", "keepalived", "mon", "mon");

    private ConfiguredProcesses() {}

    /** Returns the configuration documents of this machine. @param name the machine's name @param environment locates its processes and the history directory @throws IOException if there is no directory for histories */
    public static Machine machine(String name, Map<String, String> environment) throws IOException {
        Path state =
                StateFolder.of(environment)
                        .orElseThrow(
                                () -> new IOException("no directory for histories: HOME is not set"));
        // Another user's process could name a file that its user may not read, and obtain it
        // through this process.
        Desks desks = Desks.own(environment);
        return new LocalDocuments(
                name,
                state.resolve("documents"),
                () -> find(desks),
                CompletableFuture.delayedExecutor(
                        FileDocument.TIME_TO_CONFIRM.toMillis(), TimeUnit.MILLISECONDS),
                InstantSource.system());
    }

    private static List<Serving> find(Desks desks) {
        List<Serving> found = new ArrayList<>();
        for (ProcessPart process : desks.parts()) {
            String language = LANGUAGES.get(process.component());
            if (language != null) {
                found.add(
                        new Serving(
                                language,
                                process.configuration().stream().map(Path::of).toList(),
                                new AtDesk(desks, process.component(), process.processId())));
            }
        }
        return found;
    }

    private record AtDesk(Desks desks, String component, long processId) implements Holder {

        @Override
        public String name() {
            return component + " " + processId;
        }

        @Override
        public Outcome check(Path file, byte[] octets) throws IOException {
            return desks.check(processId, file, octets);
        }

        @Override
        public Outcome reload() throws IOException {
            return desks.reload(processId);
        }
    }
}
