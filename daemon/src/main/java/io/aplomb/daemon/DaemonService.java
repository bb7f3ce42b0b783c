package io.aplomb.daemon;

import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.host.rpc.Operations;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A service of the daemon that a module above it implements. The daemon finds it with {@link
 * java.util.ServiceLoader}.
 */
public interface DaemonService {

    /**
     * Adds the handlers of its requests, without blocking.
     *
     * @param state the state directory
     * @param node supplies this machine's node while it runs
     */
    void addHandlers(Operations operations, Path state, Supplier<Optional<ClusterNode>> node);
}
