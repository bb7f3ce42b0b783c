package io.aplomb.platform.node;

import io.aplomb.base.BundledText;
import io.aplomb.base.Bytes;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.FileTrees;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.rpc.Operation;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Build;
import io.aplomb.platform.release.Archive;
import io.aplomb.platform.release.FileList;
import io.aplomb.platform.release.HashCache;
import io.aplomb.platform.release.Hashes;
import io.aplomb.platform.release.Manifest;
import io.aplomb.platform.release.Sealing;
import io.aplomb.platform.release.SharedDependencies;
import io.aplomb.platform.release.SourceTree;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory in which a machine keeps the copies of applications, by digest. Thread-safe.
 *
 * <p>A <em>series</em> is the successive versions of one local path. The empty file {@code
 * DIGEST.SERIES} marks its last release, to which the next one links its unchanged files. The
 * {@link Manifest} of a release is {@code DIGEST.manifest}.
 *
 * <p>An upload is unpacked in {@code DIGEST.partial-SERIES-RANDOM}. If its stream or the daemon
 * ends, that directory stays, and the next upload of the series finds it as {@code SERIES.arrived}.
 */
public final class Releases {

    static final Operation<BaseQuery, Base> BASE =
            new Operation<>("platform.release-base", BaseQuery.class, Base.class);

    private static final Logger LOG = LoggerFactory.getLogger(Releases.class);
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{16}");

    private static final int DELETE_LIMIT_S = 120;

    /** The name of a release, of its manifest or of a series' mark. The group is the digest. */
    private static final Pattern COMPLETE =
            Pattern.compile("(%1$s)(?:\\.manifest|\\.%1$s)?".formatted(DIGEST));

    private static final String REMOVED = ".removed";

    private static final String PARTIAL = ".partial-";
    private static final String ARRIVED = ".arrived";
    private static final String MANIFEST = ".manifest";
    private static final Releases LOCAL = new Releases(Path.of(Artifact.RELEASES));

    private final Path root;

    /** Runs the removal of what {@link #prune} has renamed. */
    private final Executor removals;

    private final Object removing = new Object();

    /** The directories of the copies that are in progress. */
    private final Set<Path> unpacking = new HashSet<>();

    /** The question before an {@link Upload}, with the digests of its {@link Archive#copies}. */
    record BaseQuery(String digest, String series, List<String> copies) {}

    /**
     * What an upload can refer to.
     *
     * @param index that of the files that have arrived, and then that of the series' last release
     * @param copies those that this machine has
     * @param arrived the number of the entries that an interrupted upload has left
     */
    record Base(Bytes index, List<String> copies, int arrived) {}

    Releases(Path root) {
        this(root, Thread::startVirtualThread);
    }

    Releases(Path root, Executor removals) {
        this.root = root;
        this.removals = removals;
    }

    static Releases local() {
        return LOCAL;
    }

    /** Returns this machine's release of a digest, which need not exist. */
    public static Extraction.Release local(String digest) throws IOException {
        return LOCAL.release(digest);
    }

    private Extraction.Release release(String digest) throws IOException {
        return new Extraction.Release(path(digest, ""), path(digest, MANIFEST));
    }

    /** Returns the release from which the next one of a series takes its unchanged files. */
    private Optional<Extraction.Release> last(String series) throws IOException {
        Optional<Path> base = mark(series);
        return base.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        release(
                                String.valueOf(base.get().getFileName())
                                        .replace("." + series, "")));
    }

    private Path path(String digest, String suffix) throws IOException {
        if (!DIGEST.matcher(digest).matches()) {
            throw new IOException("'%s' is not a digest".formatted(digest));
        }
        return root.resolve(digest + suffix);
    }

    Base base(BaseQuery query) throws IOException {
        List<String> held = new ArrayList<>();
        for (String digest : query.copies()) {
            if (Files.isDirectory(path(digest, "")) && Files.exists(path(digest, MANIFEST))) {
                held.add(digest);
            }
        }
        collectArrived(query);
        ByteArrayOutputStream index = new ByteArrayOutputStream();
        int arrived = 0;
        for (Extraction.Release base : bases(query.series())) {
            byte[] own = base.index();
            index.write(
                    own, 0, Math.min(own.length, Manifest.MAX_INDEXED * Long.BYTES - index.size()));
            arrived += base.isPartial() ? own.length / Long.BYTES : 0;
        }
        return new Base(Bytes.of(index.toByteArray()), held, arrived);
    }

    private List<Extraction.Release> bases(String series) throws IOException {
        return Stream.concat(
                        Stream.of(arrived(series)).filter(it -> Files.exists(it.manifest())),
                        last(series).stream())
                .toList();
    }

    private Extraction.Release arrived(String series) throws IOException {
        return partial(path(series, ARRIVED));
    }

    private static Extraction.Release partial(Path directory) {
        return new Extraction.Release(directory, Path.of(directory + MANIFEST), true);
    }

    /**
     * Keeps the interrupted upload of a series that has got furthest. One of the same release may
     * seem to be in progress, because this machine has not noticed the end of its connection yet.
     */
    private synchronized void collectArrived(BaseQuery query) throws IOException {
        Extraction.Release arrived = arrived(query.series());
        for (Path each : FileTrees.children(root)) {
            String name = root.relativize(each).toString();
            if (!name.contains(PARTIAL + query.series())
                    || !FileTrees.isDirectory(each)
                    || (unpacking.contains(each) && !name.startsWith(query.digest()))) {
                continue;
            }
            Extraction.Release partial = partial(each);
            if (partial.manifest().toFile().length() > arrived.manifest().toFile().length()) {
                discard(arrived);
                try {
                    ArrivedFiles.collect(partial, arrived);
                } catch (IOException failed) {
                    LOG.warn("cannot resume the copy in {}: {}", each, failed.toString());
                    discard(arrived);
                }
            }
            discard(partial);
            removals.execute(this::deleteRemoved);
        }
    }

    private Optional<Path> mark(String series) throws IOException {
        if (!DIGEST.matcher(series).matches()) {
            throw new IOException("'%s' is not a series".formatted(series));
        }
        if (!Files.isDirectory(root)) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.list(root)) {
            return files.filter(file -> file.toString().endsWith("." + series)).findFirst();
        }
    }

    /** Unpacks an upload as the last of its series, or returns false if its digest is wrong. */
    boolean store(ReleaseTransfer.Offer offer, InputStream in)
            throws IOException, InterruptedException {
        List<Extraction.Release> bases = bases(offer.series());
        LocalSystem.createRootDirectory(root);
        try {
            Extraction.requireSpace(root, offer.sizeBytes());
        } catch (IOException full) {
            // What an interrupted upload has left must not refuse each repetition.
            discard(arrived(offer.series()));
            deleteRemoved();
            throw full;
        }
        boolean isRight =
                extract(offer.digest(), offer.series(), bases, in, offer.digest()::equals);
        discard(arrived(offer.series()));
        removals.execute(this::deleteRemoved);
        if (!isRight) {
            return false;
        }
        synchronized (this) {
            Optional<Path> former = mark(offer.series());
            if (former.isPresent()) {
                delete(former.get());
            }
            Files.createFile(path(offer.digest(), "." + offer.series()));
        }
        return true;
    }

    /** Writes the archive from which a release was unpacked. */
    void send(Artifact artifact, OutputStream out) throws IOException {
        List<Manifest.Entry> entries = new ArrayList<>();
        List<SourceTree> trees = new ArrayList<>();
        for (Path top : FileTrees.children(path(artifact.digest(), "").toRealPath())) {
            trees.add(new SourceTree(top, String.valueOf(top.getFileName()), false));
            entries.addAll(FileList.scan(trees.getLast(), HashCache.none()).entries());
        }
        new Archive(new Manifest(artifact.reader(), entries), trees).whole().writeTo(out);
    }

    /** Reads what another machine's {@link #send} writes, verifies it, and unpacks it. */
    void receive(String digest, InputStream in) throws IOException, InterruptedException {
        // A release that version 1.0.0-rc2 has stored is named by the hash of its archive.
        MessageDigest ofArchive = Hashes.create(Long.MAX_VALUE);
        LocalSystem.createRootDirectory(root);
        if (!extract(
                digest,
                "",
                List.of(),
                new DigestInputStream(in, ofArchive),
                found -> found.equals(digest) || Manifest.text(ofArchive).equals(digest))) {
            throw new IOException(Archive.CHANGED);
        }
    }

    /**
     * Extracts an archive, or returns false if its digest is wrong. Each attempt has a directory of
     * its own, and ends an earlier one by taking that away.
     *
     * @param series empty unless the archive is an upload, which can be resumed
     */
    private boolean extract(
            String digest,
            String series,
            List<Extraction.Release> bases,
            InputStream in,
            Predicate<String> isRight)
            throws IOException, InterruptedException {
        Extraction.Release partial = begin(digest, series);
        boolean resumable = false;
        try {
            Extraction extraction = new Extraction(partial, bases);
            if (extraction
                    .run(series.isEmpty() ? in : new UploadStream(in))
                    .filter(isRight)
                    .isEmpty()) {
                return false;
            }
            extraction.flush();
            install(partial, release(digest));
            return true;
        } catch (EOFException early) {
            throw new IOException(UploadStream.ENDED, early);
        } catch (InterruptedIOException | ClosedByInterruptException | InterruptedException ended) {
            resumable = !series.isEmpty();
            throw ended;
        } finally {
            end(partial, resumable);
        }
    }

    private synchronized Extraction.Release begin(String digest, String series) throws IOException {
        Path directory = path(digest, PARTIAL + series + "-" + UUID.randomUUID());
        for (Path each : FileTrees.children(root)) {
            if (root.relativize(each).toString().startsWith(digest + PARTIAL)) {
                discard(each);
            }
        }
        Files.createDirectory(
                directory,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        unpacking.add(directory);
        return partial(directory);
    }

    private synchronized void end(Extraction.Release partial, boolean resumable)
            throws IOException {
        unpacking.remove(partial.directory());
        if (!resumable) {
            discard(partial);
        }
        removals.execute(this::deleteRemoved);
    }

    private synchronized void discard(Extraction.Release release) throws IOException {
        discard(release.manifest());
        discard(release.directory());
    }

    /** The stream of an upload. Its last record ends it, so any other end is an interruption. */
    private static final class UploadStream extends FilterInputStream {
        static final String ENDED = "the copy has ended too early";

        UploadStream(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            try {
                int count = in.read(bytes, from, length);
                if (count < 0) {
                    throw new EOFException();
                }
                return count;
            } catch (IOException failed) {
                InterruptedIOException ended = new InterruptedIOException(ENDED);
                ended.initCause(failed);
                throw ended;
            }
        }

        @Override
        public int available() {
            return 0;
        }
    }

    private synchronized void install(Extraction.Release partial, Extraction.Release release)
            throws IOException {
        Files.move(partial.manifest(), release.manifest(), StandardCopyOption.ATOMIC_MOVE);
        discard(release.directory());
        AtomicFile.rename(partial.directory(), release.directory());
    }

    /**
     * Renames a file or directory for its removal. Under its digest, a release is complete or
     * absent.
     */
    private static void discard(Path path) throws IOException {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            Files.move(path, path.resolveSibling(UUID.randomUUID() + REMOVED));
        }
    }

    /** Creates the empty directory of a build, which belongs to the application's account. */
    synchronized void beginBuild(Build build) throws IOException {
        Artifact result = build.result();
        Path release = path(result.digest(), "");
        SystemAccount account = SystemAccount.named(result.reader());
        LocalSystem.createRootDirectory(root);
        delete(release);
        Files.createDirectory(release);
        Files.setPosixFilePermissions(release, PosixFilePermissions.fromString("rwxr-x---"));
        if (account.switched()) {
            Files.setAttribute(release, "unix:gid", account.gid());
        }
        account.createDirectory(release.resolve(result.name()), "rwxr-xr-x");
        account.createDirectory(release.resolve(Build.BROUGHT), "rwxr-xr-x");
        if (account.switched() && build.dependencies().isPresent()) {
            SharedDependencies.lend(
                    release.resolve(result.name()), Path.of(build.dependencies().get()), account);
        }
    }

    /** Makes the result of a build read-only, and marks it as complete. */
    synchronized void endBuild(Build build) throws IOException {
        Path release = path(build.result().digest(), "");
        Path top = release.resolve(build.result().name());
        SystemAccount account = SystemAccount.named(build.result().reader());
        Set<Path> kept =
                build.scratch().stream()
                        .map(path -> top.resolve(path).normalize())
                        .collect(Collectors.toSet());
        if (account.switched()) {
            Sealing sealing = new Sealing(account, kept);
            if (build.dependencies().isPresent()) {
                SharedDependencies.seal(top, Path.of(build.dependencies().get()), sealing);
            } else {
                sealing.run(top);
            }
            sealing.run(release.resolve(Build.BROUGHT));
        }
        // Root can write anywhere, so its releases are searched for written files.
        boolean sealed = account.switched() || kept.contains(top);
        AtomicFile.write(
                release.resolve(Build.MARKER),
                (sealed ? "sealed\n" : "").getBytes(StandardCharsets.US_ASCII),
                AtomicFile.Mode.PRIVATE);
    }

    /**
     * Removes the other releases, the remains of interrupted copies, and copies that all can read.
     * It returns once they have been renamed. A release stays while it holds files that its
     * application has written.
     */
    synchronized void prune(Set<String> kept) throws IOException, InterruptedException {
        if (!Files.isDirectory(root)) {
            return;
        }
        List<Path> all;
        try (Stream<Path> listing = Files.list(root)) {
            all = listing.toList();
        }
        Set<String> held = new HashSet<>();
        for (Path each : all) {
            String name = root.relativize(each).toString();
            if (DIGEST.matcher(name).matches()
                    && (!kept.contains(name) || isPublic(each))
                    && WritableReleases.holdsWrittenFiles(each)) {
                held.addAll(List.of(name, name + MANIFEST));
            }
        }
        for (Path each : all) {
            String name = root.relativize(each).toString();
            Matcher complete = COMPLETE.matcher(name);
            boolean wanted = complete.matches() && kept.contains(complete.group(1));
            if (DIGEST.matcher(name).lookingAt()
                    && !name.endsWith(REMOVED)
                    && (!wanted || isPublic(each))
                    && !held.contains(name)) {
                discard(each);
            }
        }
        removals.execute(this::deleteRemoved);
    }

    private void deleteRemoved() {
        synchronized (removing) {
            try {
                for (Path file : FileTrees.children(root)) {
                    if (file.toString().endsWith(REMOVED)) {
                        tryDelete(file);
                    }
                }
            } catch (IOException failed) {
                LOG.warn("cannot list the former releases: {}", failed.getMessage());
            }
        }
    }

    /** Logs a failure, so that one release does not prevent the removal of the others. */
    private static void tryDelete(Path release) {
        try {
            delete(release);
        } catch (IOException failed) {
            LOG.warn("cannot remove the former release {}: {}", release, failed.toString());
        }
    }

    private static boolean isPublic(Path release) throws IOException {
        return Files.getPosixFilePermissions(release).contains(PosixFilePermission.OTHERS_EXECUTE);
    }

    private static void delete(Path tree) throws IOException {
        if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
            SystemAccount owner = SystemAccount.withId((int) Files.getAttribute(tree, "unix:uid"));
            if (owner.switched()) {
                empty(tree, owner);
            } else {
                for (Path each : owner.list(tree)) {
                    delete(each);
                }
            }
        }
        Files.deleteIfExists(tree);
    }

    /**
     * Empties a build's directory as its owner. Some tools leave directories that are read-only.
     */
    private static void empty(Path directory, SystemAccount owner) throws IOException {
        List<String> command = new ArrayList<>(owner.commandPrefix());
        command.addAll(
                List.of(
                        "/bin/sh",
                        "-c",
                        BundledText.script(Releases.class, "empty-directory.sh"),
                        directory.toString()));
        try {
            var _ =
                    new ProcessRunner(command)
                            .directory("/")
                            .environment(Map.of("PATH", SystemPrograms.SEARCH_PATH))
                            .run(DELETE_LIMIT_S, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException(
                    "the removal of %s was interrupted".formatted(directory), interrupted);
        }
    }
}
