package io.aplomb.storage.gluster;

import io.aplomb.cluster.pki.ClusterIdentity;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.security.Pem;
import io.aplomb.storage.program.Program;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files with which all Gluster programs of this machine use TLS: glusterd, the bricks, the
 * self-heal daemon, mounts and NFS-Ganesha. Thread-safe.
 *
 * <p>Gluster reads its key and certificates for each new connection, so a renewal or a rotation
 * restarts nothing. They are copies of the node's, because a volume can outlive the cluster.
 *
 * @param state the node's state directory
 */
public record GlusterTls(Path state) {
    /** If it exists when a program starts, that program uses TLS with glusterd. */
    private static final Path SECURE_ACCESS = Glusterd.STATE.resolve("secure-access");

    private static final Path COPIES = Glusterd.STATE.resolve("aplomb");

    /** The key and the certificate share a file, so that they are replaced together. */
    private static final Path IDENTITY = COPIES.resolve("node.pem");

    private static final Path TRUSTED = COPIES.resolve("ca.pem");

    /**
     * Names the state directory, so that a second daemon on the machine leaves the copies alone.
     */
    private static final Path ORIGIN = COPIES.resolve("origin");

    /**
     * The files that Gluster expects in its {@link #directory}, with the targets of those links.
     */
    private static final Map<String, Path> LINKS =
            Map.of("glusterfs.pem", IDENTITY, "glusterfs.key", IDENTITY, "glusterfs.ca", TRUSTED);

    /** The directory that Gluster uses unless it was built with another. */
    private static final Path USUAL_DIRECTORY = Path.of("/etc/ssl");

    /** The path of the certificate among the strings of a library. */
    private static final Pattern BUILT_IN = Pattern.compile("\0(/[\\w/.-]+)/glusterfs\\.pem\0");

    private static final Object LOCK = new Object();

    /**
     * What decides whether a machine can change to TLS. Immutable.
     *
     * @param ownCertificate whether the administrator has given Gluster a certificate, which stays
     * @param id the UUID of its glusterd; empty if it has none yet
     * @param peers the hosts of the other servers of its pool, by UUID
     * @param mounts the Gluster volumes that are mounted, by directory
     */
    public record Status(
            boolean enabled,
            boolean ownCertificate,
            String id,
            Map<String, String> peers,
            List<String> startedVolumes,
            Map<String, String> mounts) {}

    /** Returns whether connections to and from glusterd use TLS on this machine. */
    public static boolean isEnabled() {
        return Files.exists(SECURE_ACCESS);
    }

    /** Examines this machine, without starting glusterd. */
    public static Status status() throws IOException {
        return new Status(
                isEnabled(),
                hasOwnCertificate(),
                Glusterd.storedId().orElse(""),
                Glusterd.peers(),
                Glusterd.startedVolumes(),
                MountPoint.volumes());
    }

    /**
     * Returns the directory in which Gluster looks for its certificate. It is chosen when Gluster
     * is built, and no command prints it: Debian 12 has /usr/lib/ssl, and Debian 13 has /etc/ssl.
     * It is therefore read from the library that opens the files.
     */
    static Path directory() throws IOException {
        if (Program.GLUSTERFS.path().isEmpty()) {
            return USUAL_DIRECTORY;
        }
        String translators;
        try {
            translators = Program.GLUSTERFS.attempt(List.of("--print-xlatordir")).output().strip();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        return builtInDirectory(Path.of(translators).resolveSibling("rpc-transport/socket.so"))
                .orElse(USUAL_DIRECTORY);
    }

    /** Returns the directory of the certificate that a library names, if it exists and does. */
    static Optional<Path> builtInDirectory(Path library) throws IOException {
        if (!Files.isRegularFile(library)) {
            return Optional.empty();
        }
        Matcher path = BUILT_IN.matcher(Files.readString(library, StandardCharsets.ISO_8859_1));
        return path.find() ? Optional.of(Path.of(path.group(1))) : Optional.empty();
    }

    private static boolean hasOwnCertificate() throws IOException {
        Path directory = directory();
        for (String name : LINKS.keySet()) {
            Path file = directory.resolve(name);
            if (Files.exists(file)
                    && !(Files.isSymbolicLink(file)
                            && Files.readSymbolicLink(file).startsWith(COPIES))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Gives Gluster the node's certificate, unless it has one from the administrator, and makes all
     * connections of glusterd require TLS. The first time, this restarts a running glusterd.
     *
     * @throws IOException also if that would cut off a volume that is in use without TLS
     */
    public void enable() throws IOException, InterruptedException {
        synchronized (LOCK) {
            Set<String> used = new TreeSet<>();
            if (!isEnabled()) {
                used.addAll(Glusterd.startedVolumes());
                used.addAll(MountPoint.volumes().values());
            }
            if (!used.isEmpty()) {
                throw new IOException(
                        "this machine uses %s without TLS, and Gluster has one setting for all volumes; see aplomb volume secure"
                                .formatted(String.join(", ", used)));
            }
            Files.createDirectories(Glusterd.STATE);
            if (!hasOwnCertificate()) {
                install();
            }
            if (!isEnabled()) {
                Glusterd.restartWith(SECURE_ACCESS);
            }
        }
    }

    private void install() throws IOException {
        write(ORIGIN, state.toAbsolutePath().toString());
        copy();
        link(directory());
        link(USUAL_DIRECTORY);
    }

    private static void link(Path directory) throws IOException {
        for (Map.Entry<String, Path> each : LINKS.entrySet()) {
            Path link = Files.createDirectories(directory).resolve(each.getKey());
            if (!Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
                Files.createSymbolicLink(link, each.getValue());
                AtomicFile.syncDirectory(directory);
            }
        }
    }

    /** Brings the copies up to date, if {@link #enable} has ever made them for this node. */
    public void refresh() throws IOException {
        synchronized (LOCK) {
            if (Files.isReadable(ORIGIN)
                    && Files.readString(ORIGIN).equals(state.toAbsolutePath().toString())) {
                copy();
                // An upgrade from Debian 12 to 13 must find the links when it restarts Gluster.
                link(USUAL_DIRECTORY);
            }
        }
    }

    private void copy() throws IOException {
        ClusterIdentity identity =
                ClusterIdentity.load(state)
                        .orElseThrow(() -> new IOException("the node has no certificate"));
        try {
            Set<String> trusted = new TreeSet<>();
            for (X509Certificate each : identity.trusted()) {
                trusted.add(Pem.of(each));
            }
            write(TRUSTED, String.join("", trusted));
            write(IDENTITY, Pem.of(List.of(identity.certificate()), identity.key()));
        } catch (CertificateEncodingException unencodable) {
            throw new IOException(unencodable);
        }
    }

    private static void write(Path file, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), bytes)) {
            AtomicFile.writeSecret(file, bytes);
        }
    }
}
