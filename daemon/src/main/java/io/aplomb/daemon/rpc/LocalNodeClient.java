package io.aplomb.daemon.rpc;

import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.daemon.platform.NodeClient;
import io.aplomb.host.control.BufferingCaller;
import io.aplomb.host.rpc.Call;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Reaches all machines from inside the daemon, by calling its router. */
public record LocalNodeClient(NodeRpcRouter router) implements NodeClient {
    @Override
    public Optional<PlatformSnapshot> snapshot() throws IOException {
        return Optional.of(router.snapshot());
    }

    @Override
    public Optional<String> events() throws IOException {
        BufferingCaller.CommandResult result =
                router.runPcsLocally(List.of("cluster", "events"), "console");
        if (result.code() != 0) {
            throw new IOException(result.errors().strip());
        }
        return Optional.of(result.output());
    }

    @Override
    public String send(String machine, Call call) throws IOException {
        return router.send(machine, call);
    }

    @Override
    public BufferingCaller.CommandResult pcs(List<String> arguments, String author)
            throws IOException {
        return router.runPcs(arguments, author);
    }
}
