package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.MembershipCodec;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.process.StateDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The files in a node's state directory, apart from its identity ({@code pki/}) and the store
 * ({@code store/}). {@code membership} holds the last known membership. {@code begun} holds the
 * identity with which the store was initialized. {@code recovered} exists from a recovery until the
 * next start. {@code guard} records what the lease watchdog did while no daemon was attached, and
 * {@code guard.PID} is its socket. Updates are atomic, even across a power failure.
 */
public final class NodeFiles {
    private static final String RECOVERED = "recovered";

    private final Path state;

    public NodeFiles(Path state) {
        this.state = state;
    }

    /** Returns the state directory. */
    Path state() {
        return state;
    }

    /** Returns the store's data directory. */
    Path store() {
        return state.resolve("store");
    }

    private Path membershipFile() {
        return new StateDirectory(state).membership();
    }

    private Path initializedFile() {
        return state.resolve("begun");
    }

    /** Returns the last known membership, or empty if this node is not in a cluster. */
    public Optional<Membership> membership() throws IOException {
        Path file = membershipFile();
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(MembershipCodec.decode(Files.readAllBytes(file)));
        } catch (IllegalArgumentException damaged) {
            throw new IOException(file + ": " + damaged.getMessage(), damaged);
        }
    }

    /** Saves the membership. */
    public void write(Membership membership) throws IOException {
        AtomicFile.writeSecret(membershipFile(), MembershipCodec.encode(membership));
    }

    /** Returns the identity with which the store was initialized, or empty if it has not been. */
    Optional<String> initializedIdentity() throws IOException {
        Path file = initializedFile();
        return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
    }

    /**
     * Records that the store was initialized, which must never happen again with the same identity.
     */
    void markInitialized(String identity) throws IOException {
        if (!initializedIdentity().equals(Optional.of(identity))) {
            AtomicFile.writeSecret(
                    initializedFile(), (identity + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    /**
     * Allows the store to be initialized again, because the other nodes no longer count this node's
     * vote.
     */
    void clearInitialized() throws IOException {
        AtomicFile.delete(initializedFile());
    }

    /**
     * Records, for the next start only, that an operator has made this node start a new generation.
     */
    void markRecovered() throws IOException {
        AtomicFile.writeSecret(state.resolve(RECOVERED), new byte[0]);
    }

    /** Returns whether a recovery was recorded, and clears the record. */
    boolean takeRecovered() throws IOException {
        boolean recovered = Files.exists(state.resolve(RECOVERED));
        AtomicFile.delete(state.resolve(RECOVERED));
        return recovered;
    }

    /**
     * Deletes the membership, so that this node is no longer in a cluster. Its identity must be
     * deleted separately.
     */
    public void deleteMembership() throws IOException {
        AtomicFile.delete(membershipFile());
    }
}
