package io.aplomb.platform.node;

import io.aplomb.base.hash.Digest;
import io.aplomb.base.text.Amounts;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.release.Archive;
import io.aplomb.platform.release.Hashes;
import io.aplomb.platform.release.Manifest;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The unpacking of one {@link Archive} into an empty, private directory. The files stay root's,
 * except a certificate for {@code nobody}. Only the reader's group can then enter the directory.
 * Unchanged files are hard links to those of an earlier release. Not thread-safe.
 */
public final class Extraction {
    /** Each flush waits for the disk, so for more files the whole file system is flushed once. */
    private static final int MAX_SINGLE_FLUSHES = 2_000;

    /** Concurrent flushes share the commits of the file system's journal. */
    private static final int FLUSHING_THREADS = 16;

    /** The space that a copy leaves for the logs and the cluster's state. */
    private static final long RESERVED_BYTES = 128 << 20;

    /** The free space is checked for this much at a time. */
    private static final long ALLOWANCE_BYTES = 16 << 20;

    private static final Set<PosixFilePermission> OF_FILE =
            PosixFilePermissions.fromString("rw-r--r--");
    private static final Set<PosixFilePermission> OF_PROGRAM =
            PosixFilePermissions.fromString("rwxr-xr-x");

    private final Hashes hashes = new Hashes();
    private final Release target;
    private final List<Release> bases;
    private final Set<Path> directories = new HashSet<>();
    private final List<Path> unflushed = new ArrayList<>();
    private Optional<SystemAccount> certificateOwner = Optional.empty();

    /** The bytes that may be written before the free space is checked again. */
    private long allowanceBytes = ALLOWANCE_BYTES;

    /**
     * An unpacked release, which root alone controls, and the file of its manifest.
     *
     * @param isPartial whether it has the {@link ArrivedFiles}, each of which is read before its
     *     use
     */
    public record Release(Path directory, Path manifest, boolean isPartial) {
        /** Names a complete release. */
        public Release(Path directory, Path manifest) {
            this(directory, manifest, false);
        }

        /**
         * Returns the {@link Manifest#index}, which is empty if the release is absent or damaged.
         */
        public byte[] index() {
            try {
                return Files.isDirectory(directory) ? Manifest.index(manifest) : new byte[0];
            } catch (IOException _) {
                return new byte[0];
            }
        }
    }

    /**
     * Prepares the work.
     *
     * @param target its manifest must not exist yet
     * @param bases the releases to which the archive may refer, in the order of their indexes
     */
    public Extraction(Release target, List<Release> bases) {
        this.target = target;
        this.bases = bases;
        directories.add(target.directory());
        unflushed.addAll(List.of(target.directory(), target.manifest()));
    }

    /**
     * Unpacks an archive, without flushing it to disk, and returns the digest of the result.
     * Returns nothing if the base is not what the archive expects, or if its files have been
     * edited.
     */
    public Optional<String> run(InputStream archive) throws IOException {
        DataInputStream in =
                new DataInputStream(new BufferedInputStream(archive, Archive.BUFFER_BYTES));
        String name = in.readUTF();
        boolean certificate = name.equals(Artifact.DATA_PLANE);
        SystemAccount reader =
                LocalSystem.firstExisting(certificate ? List.of(name, "nobody") : List.of(name));
        certificateOwner = certificate ? Optional.of(reader) : Optional.empty();
        Files.createFile(
                target.manifest(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        MessageDigest hash = Digest.SHA_256.create();
        Optional<String> expected = Optional.empty();
        try (DataOutputStream manifest =
                        new DataOutputStream(
                                new BufferedOutputStream(
                                        new DigestOutputStream(
                                                Files.newOutputStream(target.manifest()), hash)));
                BaseEntries earlier = new BaseEntries(bases)) {
            manifest.writeUTF(name);
            for (int code = in.read(); code >= 0; code = in.read()) {
                if (code == Archive.DIGEST) {
                    expected = Optional.of(in.readUTF());
                    break;
                } else if (code == Archive.COPY) {
                    if (!copy(in.readUTF(), in.readUTF(), manifest)) {
                        return Optional.empty();
                    }
                } else if (code != Archive.KEPT) {
                    extract(Manifest.Kind.of(code), in).write(manifest);
                } else if (!keep(in.readInt(), in.readInt(), earlier, manifest)) {
                    return Optional.empty();
                }
            }
        }
        if (reader.switched()) {
            Files.setAttribute(target.directory(), "unix:gid", reader.gid());
            Files.setPosixFilePermissions(
                    target.directory(), PosixFilePermissions.fromString("rwxr-x---"));
        }
        String digest = Manifest.text(hash);
        return expected.orElse(digest).equals(digest) ? Optional.of(digest) : Optional.empty();
    }

    private Manifest.Entry extract(Manifest.Kind kind, DataInputStream in) throws IOException {
        String name = in.readUTF();
        if (!kind.hasContents()) {
            return create(
                    new Manifest.Entry(
                            kind, name, 0, kind == Manifest.Kind.LINK ? in.readUTF() : ""));
        }
        Path path = place(name);
        long sizeBytes = in.readLong();
        allowanceBytes -= sizeBytes;
        if (allowanceBytes < 0) {
            requireSpace(target.directory().resolveSibling("."), sizeBytes);
            allowanceBytes = ALLOWANCE_BYTES;
        }
        String hash;
        try (OutputStream out = Files.newOutputStream(path, StandardOpenOption.CREATE_NEW)) {
            hash = hashes.copy(in, out, sizeBytes);
        }
        Files.setPosixFilePermissions(path, kind == Manifest.Kind.FILE ? OF_FILE : OF_PROGRAM);
        if (certificateOwner.isPresent()) {
            LocalSystem.excludeSharedGroup(path, certificateOwner.get());
        }
        flushLater(path);
        return new Manifest.Entry(kind, name, sizeBytes, hash);
    }

    /** Fails unless a directory's file system has room for so many bytes, beside its reserve. */
    static void requireSpace(Path directory, long sizeBytes) throws IOException {
        long freeBytes = directory.toFile().getUsableSpace();
        if (freeBytes < sizeBytes + RESERVED_BYTES) {
            throw new IOException(
                    "%s has %s free, and %s are needed"
                            .formatted(
                                    directory.normalize(),
                                    Amounts.size(freeBytes),
                                    Amounts.size(sizeBytes + RESERVED_BYTES)));
        }
    }

    /** Creates a directory or a symbolic link. */
    private Manifest.Entry create(Manifest.Entry entry) throws IOException {
        Path path = place(entry.path());
        if (entry.kind() == Manifest.Kind.LINK) {
            Files.createSymbolicLink(path, Path.of(entry.value()));
        } else {
            directories.add(Files.setPosixFilePermissions(Files.createDirectory(path), OF_PROGRAM));
            flushLater(path);
        }
        return entry;
    }

    private Path place(String name) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("another command has stopped the copy");
        }
        Path path = target.directory().resolve(name).normalize();
        if (!directories.contains(path.getParent())) {
            throw new IOException("the archive has a path outside its directory");
        }
        return path;
    }

    /** Repeats entries of the base, and returns false if one is not there as it was written. */
    private boolean keep(int first, int count, BaseEntries earlier, DataOutputStream manifest)
            throws IOException {
        for (int i = 0; i < count; i++) {
            BaseEntries.Found found = earlier.get(first + i);
            if (found == null
                    || !repeat(found.entry(), found.file(), found.written())
                    || (found.release().isPartial() && !verify(found.entry()))) {
                return false;
            }
            found.entry().write(manifest);
        }
        return true;
    }

    /** Reads a file that has been linked, but never flushed, and returns whether it is right. */
    private boolean verify(Manifest.Entry entry) throws IOException {
        if (!entry.kind().hasContents()) {
            return true;
        }
        Path path = place(entry.path());
        flushLater(path);
        try (InputStream in = Files.newInputStream(path)) {
            return hashes.read(in, entry.sizeBytes()).equals(entry.value());
        }
    }

    /** Like {@link #keep}, for all entries of a release that lies beside the target. */
    private boolean copy(String directory, String digest, DataOutputStream manifest)
            throws IOException {
        Path source = target.directory().resolveSibling(Path.of(digest).getFileName());
        Path list = Path.of(source + ".manifest");
        try (DataInputStream in = Manifest.open(list)) {
            FileTime written = Files.getLastModifiedTime(list);
            in.readUTF();
            for (Manifest.Entry entry = Manifest.Entry.read(in);
                    entry != null;
                    entry = Manifest.Entry.read(in)) {
                Manifest.Entry moved = entry.at(directory + "/" + entry.path());
                if (!repeat(moved, source.resolve(entry.path()), written)) {
                    return false;
                }
                moved.write(manifest);
            }
            return true;
        } catch (NoSuchFileException | EOFException _) {
            return false;
        }
    }

    /** Creates an entry, with the contents of a file that has not changed since a time. */
    private boolean repeat(Manifest.Entry entry, Path existing, FileTime written)
            throws IOException {
        if (!entry.kind().hasContents()) {
            create(entry);
            return true;
        }
        Path path = place(entry.path());
        try {
            BasicFileAttributes attributes =
                    Files.readAttributes(
                            existing, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (!attributes.isRegularFile()
                    || attributes.size() != entry.sizeBytes()
                    || attributes.lastModifiedTime().compareTo(written) > 0) {
                return false;
            }
            Files.createLink(path, existing);
            return true;
        } catch (FileSystemException _) {
            // The file is gone, or this file system has no hard links.
            return false;
        }
    }

    private void flushLater(Path path) {
        if (unflushed.size() <= MAX_SINGLE_FLUSHES) {
            unflushed.add(path);
        }
    }

    /** Flushes the result to disk. */
    void flush() throws IOException, InterruptedException {
        if (unflushed.size() > MAX_SINGLE_FLUSHES) {
            SystemPrograms.run("sync", "-f", target.directory().toString());
            return;
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(FLUSHING_THREADS)) {
            List<Callable<Path>> flushes = new ArrayList<>();
            unflushed.forEach(file -> flushes.add(() -> force(file)));
            for (Future<Path> each : threads.invokeAll(flushes)) {
                each.get();
            }
        } catch (ExecutionException failed) {
            throw new IOException(Objects.requireNonNull(failed.getCause()).getMessage(), failed);
        }
    }

    private static Path force(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            channel.force(true);
            return file;
        }
    }
}
