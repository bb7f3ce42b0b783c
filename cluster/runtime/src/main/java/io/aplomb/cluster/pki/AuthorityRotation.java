package io.aplomb.cluster.pki;

import io.aplomb.host.file.AtomicFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * One machine's files during the replacement of the cluster CA. Each {@link Step} must be done on
 * all members before the next one begins on any.
 *
 * <p>Until the last step, all CAs that are involved are in {@code pki/rotation} and are trusted, so
 * a rotation can be interrupted at any point and started again. CAs are ordered by their expiry. A
 * machine never switches to an older one and never retires a newer one, so that two concurrent
 * rotations cannot separate the members either. Not thread-safe.
 */
public final class AuthorityRotation {
    private static final Comparator<ClusterAuthority> AGE =
            Comparator.comparing((ClusterAuthority each) -> each.certificate().getNotAfter())
                    .thenComparing(each -> each.certificate().getSerialNumber());

    /** The steps of a rotation, in order. */
    public enum Step {
        /** Trust the new CA in addition to the others. */
        TRUST,
        /** Replace the node's key and certificate by ones of the new CA, and sign with it. */
        SWITCH,
        /** Trust the older CAs no longer, and delete their keys. */
        RETIRE
    }

    private final Path state;

    /** Creates an instance for a state directory. */
    public AuthorityRotation(Path state) {
        this.state = state;
    }

    /**
     * Returns the CAs of unfinished rotations, with their keys, for a new member's {@link #adopt}.
     */
    public List<byte[]> export() throws IOException, GeneralSecurityException {
        List<byte[]> encoded = new ArrayList<>();
        for (ClusterAuthority each : involved()) {
            encoded.add(each.encoded());
        }
        return encoded;
    }

    /**
     * Makes a new member trust the same CAs as the one that admits it. The others may have
     * certificates of any of them.
     */
    public void adopt(List<byte[]> exported) throws IOException, GeneralSecurityException {
        for (byte[] each : exported) {
            AtomicFile.writeSecret(file(ClusterAuthority.decoded(each)), each);
        }
    }

    /** Creates a CA that is newer than all that this machine knows, whatever its clock says. */
    public ClusterAuthority successor(String cluster, Instant now)
            throws IOException, GeneralSecurityException {
        Instant newest = all().stream().max(AGE).orElseThrow().created().plusSeconds(1);
        return ClusterAuthority.create(cluster, now.isAfter(newest) ? now : newest);
    }

    /**
     * Performs a step. The node uses the result from its next start.
     *
     * @param addresses the node's addresses, for its new certificate
     * @throws IOException if a file cannot be written, or the step is out of order
     */
    public void perform(Step step, ClusterAuthority next, List<InetAddress> addresses, Instant now)
            throws IOException, GeneralSecurityException {
        ClusterAuthority current = current();
        if (AGE.compare(next, current) < 0) {
            throw new IOException("another rotation has overtaken this one");
        }
        switch (step) {
            case TRUST -> {
                AtomicFile.writeSecret(file(current), current.encoded());
                AtomicFile.writeSecret(file(next), next.encoded());
            }
            case SWITCH -> {
                if (!Files.exists(file(next))) {
                    throw new IOException("the new CA is not trusted here yet");
                }
                NodeSubject subject = ClusterIdentity.load(state).orElseThrow().subject();
                next.identity(subject, addresses, now).save(state);
                next.save(state);
            }
            case RETIRE -> retire(current, next);
        }
    }

    private void retire(ClusterAuthority current, ClusterAuthority next) throws IOException {
        if (AGE.compare(next, current) != 0) {
            throw new IOException("this node has no certificate of the new CA yet");
        }
        for (ClusterAuthority each : involved()) {
            if (AGE.compare(each, next) <= 0) {
                AtomicFile.delete(file(each));
            }
        }
    }

    /** Returns all CAs whose keys this machine has, the one that it signs with first. */
    List<ClusterAuthority> all() throws IOException {
        List<ClusterAuthority> all = new ArrayList<>(List.of(current()));
        all.addAll(involved());
        return all;
    }

    private ClusterAuthority current() throws IOException {
        return ClusterAuthority.load(state)
                .orElseThrow(() -> new IOException("the cluster CA key is not on this machine"));
    }

    /** Returns the CAs of unfinished rotations. */
    List<ClusterAuthority> involved() throws IOException {
        List<ClusterAuthority> found = new ArrayList<>();
        for (Path file : files()) {
            ClusterAuthority.read(file).ifPresent(found::add);
        }
        return found;
    }

    /** Deletes the CAs of unfinished rotations. */
    void delete() throws IOException {
        for (Path file : files()) {
            AtomicFile.delete(file);
        }
    }

    private List<Path> files() throws IOException {
        if (!Files.isDirectory(directory())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory())) {
            return files.filter(file -> file.toString().endsWith(".pem")).sorted().toList();
        }
    }

    private Path file(ClusterAuthority authority) {
        return directory().resolve(authority.id() + ".pem");
    }

    private Path directory() {
        return state.resolve("pki/rotation");
    }
}
