package io.aplomb.daemon.platform;

import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.host.control.BufferingCaller;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.AdminClient.NotListeningException;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.RpcClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reaches all machines through one machine's cluster daemon. */
final class DaemonNodeClient implements NodeClient {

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
            return Optional.of(RpcClient.of(socket).call(SNAPSHOT, Operation.EMPTY));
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
    public String send(String machine, Call call) throws IOException {
        return RpcClient.pooled(socket).call(FORWARD, new Forward(machine, call));
    }

    @Override
    public BufferingCaller.CommandResult pcs(List<String> arguments, String author)
            throws IOException {
        return RpcClient.of(socket).call(RUN_PCS, new PcsCommand(arguments, author));
    }

    private static String output(BufferingCaller.CommandResult result) throws IOException {
        if (result.code() != 0) {
            throw new IOException(result.errors().strip());
        }
        return result.output();
    }
}
