package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.MembershipCodec;
import io.aplomb.cluster.watchdog.GuardDiary;
import io.aplomb.host.security.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a node keeps in its state directory beside its identity ({@code pki/}) and the store ({@code
 * store/}): {@code membership}, who belonged to the cluster when it last knew; {@code begun}, which
 * identity the store was begun with; {@code recovered} until the first start after a recovery;
 * {@code guard}, what the guard did after the death of the daemon. Each is there as a whole or not
 * at all, after a loss of power too.
 */
public final class NodeFiles {
    private static final String RECOVERED = "recovered";

    private final Path state;

    public NodeFiles(Path state) {
        this.state = state;
    }

    /** The directory itself. */
    Path state() {
        return state;
    }

    /** Where the store's data are. */
    Path store() {
        return state.resolve("store");
    }

    GuardDiary guardDiary() {
        return new GuardDiary(state.resolve("guard"));
    }

    private Path membershipFile() {
        return state.resolve("membership");
    }

    private Path begunFile() {
        return state.resolve("begun");
    }

    /** Who belonged to the cluster when this node last knew; empty where it is in none. */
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

    /** Keeps it. */
    public void write(Membership membership) throws IOException {
        SecretFile.write(membershipFile(), MembershipCodec.encode(membership));
    }

    /** Which identity the store was begun with; empty where it is to be begun. */
    Optional<String> begun() throws IOException {
        Path file = begunFile();
        return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
    }

    /** The store is begun: never again with this identity. */
    void begin(String identity) throws IOException {
        if (!begun().equals(Optional.of(identity))) {
            SecretFile.write(begunFile(), (identity + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    /** The store may be begun anew: the others count this node's vote no longer. */
    void beginAnew() throws IOException {
        SecretFile.delete(begunFile());
    }

    /** A person has this node begin a new generation: said once, for its next start. */
    void noteRecovered() throws IOException {
        SecretFile.write(state.resolve(RECOVERED), new byte[0]);
    }

    /** Whether that was said; not any more after this. */
    boolean takeRecovered() throws IOException {
        boolean said = Files.exists(state.resolve(RECOVERED));
        SecretFile.delete(state.resolve(RECOVERED));
        return said;
    }

    /** This node is in no cluster any more. The identity is forgotten by whoever keeps it. */
    public void forget() throws IOException {
        SecretFile.delete(membershipFile());
    }
}
