package io.aplomb.sites.node;

import io.aplomb.api.platform.WritePermission;
import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.sites.model.Item;
import io.aplomb.sites.model.Pairing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * The permission of a node's databases and directories to accept writes. They ask for it
 * themselves, so that none acts on its former role until the coordinator has changed that.
 * Thread-safe.
 *
 * <p>The committed step may date from before an outage of the whole site. A node therefore relies
 * on it only after its {@link StartupCheck}. A file records the session in which that has passed,
 * so that a restart of the daemon alone interrupts nothing.
 *
 * @param state the state directory
 */
public record SiteGate(ClusterNode node, Path state) {

    /** Returns the permission of a replica set. */
    public WritePermission database(String name) {
        return permission(new Item(Item.Kind.DATABASE, name));
    }

    /** Returns the permission of a mirror's end. */
    public WritePermission directory(String name) {
        return permission(new Item(Item.Kind.DIRECTORY, name));
    }

    /** Returns the permission to write to what a secret opens, such as a repository. */
    public WritePermission secret(String name) {
        return permission(new Item(Item.Kind.SECRET, name));
    }

    private WritePermission permission(Item item) {
        Optional<Pairing> site =
                new SiteStore(node)
                        .find()
                        .filter(each -> each.configuration().items().contains(item));
        if (site.isEmpty()) {
            return WritePermission.GRANTED;
        }
        if (!site.get().step().mayWrite()) {
            return WritePermission.DENIED;
        }
        return isConfirmed() ? WritePermission.GRANTED : WritePermission.UNKNOWN;
    }

    /** Returns whether the check has passed in the node's current session. */
    boolean isConfirmed() {
        ClusterState now = node.state();
        try {
            return now.isUp(node.self())
                    && Files.readString(marker()).equals(Long.toString(now.sessionId(node.self())));
        } catch (IOException _) {
            return false;
        }
    }

    /** Like {@link #isConfirmed}, but false if the session has expired without a commit so far. */
    boolean isConfirmedAndLeased() {
        return isConfirmed() && node.leaseLeftMs() > 0;
    }

    void confirm(long session) throws IOException {
        Files.createDirectories(marker().getParent());
        AtomicFile.write(
                marker(),
                Long.toString(session).getBytes(StandardCharsets.US_ASCII),
                AtomicFile.Mode.PRIVATE,
                AtomicFile.Option.NO_SYNC);
    }

    /** Records a start, and returns the number of those before it since {@link #forgetStarts}. */
    int countStart() throws IOException {
        Files.createDirectories(starts().getParent());
        Files.write(starts(), new byte[1], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return (int) Files.size(starts()) - 1;
    }

    /** Records that this node's lease is valid, or that it needs none. */
    void forgetStarts() throws IOException {
        Files.deleteIfExists(starts());
    }

    /** Returns the file that has one byte for each start without a renewal. */
    private Path starts() {
        return marker().resolveSibling("aplomb-site.starts");
    }

    private Path marker() {
        return AgentPaths.of(node.self(), state).run().resolve("aplomb-site.confirmed");
    }
}
