package io.aplomb.platform.node;

import io.aplomb.api.event.EventKind;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.daemon.DaemonService;
import io.aplomb.host.control.MachineService;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.host.events.EventJournal;
import io.aplomb.platform.compile.Artifact;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The service that answers a {@link MachineClient}. Thread-safe. */
public final class PlatformService implements DaemonService {
    static final String NAME = "platform";

    /** The requests. */
    enum Request {
        STATE,
        RECORD,
        DATABASE_PASSWORD,
        APPLYING,
        SIGNS,
        APPEND,
        UNPACK,
        PRUNE,
        ACCOUNT,
        OWN,
        CREATE_FILE,
        CHECK,
        CONNECTIONS,
        KILL,
        DRILL_APPEND,
        DRILL_READ,
        DRILL_CLEAR
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public MachineService open(Path state, Supplier<Optional<ClusterNode>> node) {
        Handler handler =
                new Handler(
                        state,
                        new Journal(state, node),
                        new Releases(Path.of(Artifact.RELEASES)),
                        new DrillLogs());
        return request -> {
            try {
                return handler.handle(
                        Request.valueOf(request.getFirst()), request.subList(1, request.size()));
            } catch (IllegalArgumentException invalid) {
                throw new IOException(
                        "invalid request; the machine may run another version", invalid);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IOException("the daemon is shutting down", interrupted);
            }
        };
    }

    private record Handler(Path state, Journal journal, Releases releases, DrillLogs logs) {
        String handle(Request request, List<String> arguments)
                throws IOException, InterruptedException {
            Object result = "";
            switch (request) {
                case STATE -> result = PlatformJson.write(journal.state());
                case RECORD -> journal.record(arguments.get(0), arguments.get(1));
                case DATABASE_PASSWORD -> result = journal.databasePassword();
                case APPLYING -> result = ApplyLock.isHeld(state);
                case SIGNS -> result = String.join("\n", LocalSystem.present(arguments));
                case APPEND ->
                        releases.append(
                                arguments.get(0),
                                Long.parseLong(arguments.get(1)),
                                Base64.getDecoder().decode(arguments.get(2)));
                case UNPACK -> releases.unpack(arguments.getFirst());
                case PRUNE -> releases.prune(Set.copyOf(arguments));
                case ACCOUNT ->
                        Accounts.create(arguments.get(0), Integer.parseInt(arguments.get(1)));
                case OWN ->
                        LocalSystem.own(
                                Path.of(arguments.getFirst()),
                                arguments.subList(1, arguments.size()));
                case CREATE_FILE -> LocalSystem.createFile(Path.of(arguments.getFirst()));
                case CHECK ->
                        result =
                                LocalSystem.check(URI.create(arguments.get(0)), arguments.get(1))
                                        .orElse("");
                case CONNECTIONS ->
                        result = TcpSockets.connections(Integer.parseInt(arguments.getFirst()));
                case KILL -> kill(Integer.parseInt(arguments.getFirst()));
                case DRILL_APPEND ->
                        logs.append(
                                Path.of(arguments.get(0)),
                                Boolean.parseBoolean(arguments.get(1)),
                                arguments.get(2),
                                arguments.get(3));
                case DRILL_READ -> result = logs.read(Path.of(arguments.get(0)), arguments.get(1));
                case DRILL_CLEAR ->
                        logs.clear(
                                Path.of(arguments.get(0)),
                                arguments.get(1),
                                Boolean.parseBoolean(arguments.get(2)));
            }
            return result.toString();
        }

        /** The timeline shows the event as the cause of what follows. */
        private static void kill(int port) throws IOException {
            try (EventJournal events = EventJournal.open(System.getenv(), "drill")) {
                String title =
                        "aplomb drill kills the server on %s:%d"
                                .formatted(EventJournal.nodeName(System.getenv()), port);
                events.emit(EventKind.ACT, title, "", Map.of());
                TcpSockets.killListeners(port);
            }
        }
    }
}
