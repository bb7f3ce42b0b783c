package io.aplomb.daemon.console;

import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.host.control.BufferingCaller;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.AdminClient.NotListeningException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reaches all machines through one machine's cluster daemon. */
final class DaemonNodeClient implements NodeClient {

    private static final String MACHINES = "machines";

    private final Path socket;

    /**
     * @param environment locates the daemon
     */
    DaemonNodeClient(Map<String, String> environment) {
        this(StateDirectory.of(environment).socket());
    }

    /**
     * @param socket the daemon's admin socket
     */
    DaemonNodeClient(Path socket) {
        this.socket = socket;
    }

    @Override
    public Optional<PlatformSnapshot> snapshot() throws IOException {
        try {
            String json =
                    output(BufferingCaller.ask(socket, List.of(MACHINES, "picture"), Map.of()));
            return Optional.of(PlatformJson.read(json, PlatformSnapshot.class));
        } catch (NotListeningException noDaemon) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<String> events() throws IOException {
        try {
            return Optional.of(
                    output(
                            BufferingCaller.ask(
                                    socket, List.of("pcs", "cluster", "events"), Map.of())));
        } catch (NotListeningException noDaemon) {
            return Optional.empty();
        }
    }

    @Override
    public String ask(String machine, List<String> request) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(MACHINES, "ask", machine));
        arguments.addAll(request);
        return output(BufferingCaller.ask(socket, arguments, Map.of()));
    }

    @Override
    public BufferingCaller.CommandResult pcs(List<String> arguments, String author)
            throws IOException {
        List<String> all = new ArrayList<>(List.of(MACHINES, "deed", author));
        all.addAll(arguments);
        String json = output(BufferingCaller.ask(socket, all, Map.of()));
        return PlatformJson.read(json, BufferingCaller.CommandResult.class);
    }

    private static String output(BufferingCaller.CommandResult result) throws IOException {
        if (result.code() != 0) {
            throw new IOException(result.errors().strip());
        }
        return result.output();
    }
}
