package io.aplomb.daemon;

import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.host.control.MachineService;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A service of the daemon that a module above it implements. The daemon finds it with {@link
 * java.util.ServiceLoader}.
 */
public interface DaemonService {
    /** Returns the name under which local commands and other machines call it. */
    String name();

    /**
     * Creates the service, without blocking.
     *
     * @param state the state directory
     * @param node supplies this machine's node while it runs
     */
    MachineService open(Path state, Supplier<Optional<ClusterNode>> node);
}
