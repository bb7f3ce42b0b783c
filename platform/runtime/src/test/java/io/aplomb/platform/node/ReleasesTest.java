package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.base.hash.Digest;
import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.FileTrees;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.rpc.AdminServer;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.time.Poll;
import io.aplomb.linux.UserDatabase;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Build;
import io.aplomb.platform.compile.Task;
import io.aplomb.platform.release.Archive;
import io.aplomb.platform.release.FileList;
import io.aplomb.platform.release.HashCache;
import io.aplomb.platform.release.Manifest;
import io.aplomb.platform.release.SourceTree;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.SystemTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the way of an application's files from the client to a machine's directory. */
class ReleasesTest {
    private static final String READER = "nobody";

    @TempDir private Path directory;
    private Path source;
    private Path root;
    private Releases releases;
    private MachineClient client;
    private AdminServer daemon;
    private final AtomicLong sentBytes = new AtomicLong();

    @BeforeEach
    void createApplication() throws Exception {
        source = Files.createDirectories(directory.resolve("app/lib")).resolve("..").normalize();
        Files.setPosixFilePermissions(
                Files.writeString(source.resolve("run"), "#!/bin/sh\n"),
                PosixFilePermissions.fromString("rwx------"));
        byte[] large = new byte[(1 << 20) + 1000];
        new Random(1).nextBytes(large);
        Files.write(source.resolve("lib/large"), large);
        root = directory.resolve("srv/releases");
        releases = new Releases(root, Runnable::run);
        Operations operations =
                new Operations()
                        .on(Releases.BASE, releases::base)
                        .onStream(
                                ReleaseTransfer.UPLOAD,
                                (offer, in, out) -> {
                                    sentBytes.addAndGet(offer.sizeBytes());
                                    new Reception(releases).serve(offer, in, out);
                                });
        client = new MachineClient(operations.local(), "n1");
        daemon = AdminServer.open(directory.resolve("socket"), operations);
    }

    @AfterEach
    void stopDaemon() throws IOException {
        daemon.close();
    }

    private static SourceTree tree(Path path) {
        return new SourceTree(path, String.valueOf(path.getFileName()), true);
    }

    private static String digest(Path path) throws Exception {
        return archive(path, READER).manifest().digest();
    }

    private static Archive archive(Path path, String reader) throws IOException {
        return Archive.of(FileList.scan(tree(path), HashCache.none()), reader);
    }

    private void extract(byte[] archive, Path target) throws IOException {
        var _ =
                new Extraction(
                                new Extraction.Release(target, directory.resolve("manifest")),
                                List.of())
                        .run(new ByteArrayInputStream(archive));
    }

    private void upload(Path path, String digest) throws Exception {
        upload(archive(path, READER), new Artifact("app", READER, digest, "app", true));
    }

    private void upload(Archive archive, Artifact artifact) throws Exception {
        sentBytes.set(0);
        new Upload(directory.resolve("socket"), client, artifact, _ -> {}).run(archive);
    }

    /**
     * Uploads 4 MiB of constant data between two texts, compares the copy, and returns its digest.
     */
    private String uploadLarge(String text) throws Exception {
        byte[] large = new byte[4 << 20];
        new Random(2).nextBytes(large);
        Files.write(source.resolve("lib/large"), large);
        Files.writeString(source.resolve("first"), text);
        Files.writeString(source.resolve("run"), text);
        String digest = digest(source);
        upload(source, digest);
        assertThat(digest(root.resolve(digest).resolve("app"))).isEqualTo(digest);
        return digest;
    }

    @Test
    void upload_ofAChangedRelease_sendsTheChanges_andKeepsOneMark() throws Exception {
        String first = uploadLarge("one");
        assertThat(sentBytes.get()).isGreaterThan(4 << 20);
        releases.prune(Set.of(first));

        uploadLarge("a longer text");

        assertThat(sentBytes.get()).isLessThan(100);
        assertThat(digest(root.resolve(first).resolve("app"))).isEqualTo(first);
        assertThat(root.toFile().list()).hasSize(5);
        releases.prune(Set.of(first));
        assertThat(root.toFile().list()).containsExactlyInAnyOrder(first, first + ".manifest");
    }

    @Test
    void upload_linksTheUnchangedFiles_andSendsOnlyTheOthers() throws Exception {
        for (int i = 0; i < 300; i++) {
            Files.writeString(source.resolve("lib/file" + i), "text " + i);
        }
        Files.createSymbolicLink(source.resolve("lib/link"), Path.of("file1"));
        String first = uploadLarge("one");
        Files.delete(source.resolve("lib/file100"));
        Files.writeString(source.resolve("lib/file200"), "changed");
        Files.setPosixFilePermissions(
                source.resolve("lib/file250"), PosixFilePermissions.fromString("rwx------"));

        String second = uploadLarge("two");

        assertThat(sentBytes.get()).isLessThan(2_000);
        assertThat(
                        Files.isSameFile(
                                root.resolve(first + "/app/lib/large"),
                                root.resolve(second + "/app/lib/large")))
                .isTrue();
        assertThat(digest(root.resolve(first + "/app"))).isEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo x | dd of=app/lib/large conv=notrunc; touch -d '1 second' app/lib/large",
                "rm app/lib/large",
                "truncate -s 40 $PWD.manifest"
            })
    void upload_afterTheLastReleaseWasDamaged_sendsEverything(String damage) throws Exception {
        String first = uploadLarge("one");
        uploadLarge("two");
        String last = uploadLarge("three");
        SystemPrograms.run("sh", "-ec", "cd \"$0\"; " + damage, root.resolve(last).toString());

        assertThat(uploadLarge("four")).isNotIn(first, last);

        assertThat(sentBytes.get()).isGreaterThan(4 << 20);
    }

    @Test
    void hashCache_sparesTheReading_untilAFileChanges_evenWithItsFormerTime() throws Exception {
        Path file = Files.write(source.resolve("lib/large"), new byte[16 << 20]);
        Optional<Path> stored = Optional.of(directory.resolve("cache/hashes"));
        Instant later = Instant.now().plusSeconds(10);
        FileList first = FileList.scan(tree(source), new HashCache(stored, later));
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        assertThat(new HashCache(stored, later).hash(file, attributes, () -> "read again"))
                .hasSize(64);

        Files.write(file, new byte[] {1}, StandardOpenOption.WRITE);
        Files.setLastModifiedTime(file, attributes.lastModifiedTime());

        assertThat(FileList.scan(tree(source), new HashCache(stored, later))).isNotEqualTo(first);
    }

    @Test
    void hashCache_keepsNoFileThatHasJustChanged() throws Exception {
        Instant now = Instant.now();
        Files.write(source.resolve("lib/large"), new byte[16 << 20]);

        var _ =
                FileList.scan(
                        tree(source), new HashCache(Optional.of(directory.resolve("hashes")), now));

        assertThat(directory.resolve("hashes")).doesNotExist();
    }

    @Test
    void releaseOfAnEarlierVersion_reachesAnotherMachineUnderItsFormerDigest() throws Exception {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        archive(source, READER).whole().writeTo(sent);
        String former = HexFormat.of().formatHex(Digest.SHA_256.of(sent.toByteArray()), 0, 8);

        releases.receive(former, new ByteArrayInputStream(sent.toByteArray()));

        assertThat(root.resolve(former + "/app/run")).exists();
    }

    @Test
    void upload_largerThanTheDisk_isRefusedAtItsStart() {
        var offer = new ReleaseTransfer.Offer("n1", "0".repeat(16), "1".repeat(16), 1L << 60);

        assertThatThrownBy(() -> releases.store(offer, InputStream.nullInputStream()))
                .hasMessageContainingAll(root.toString(), "are needed");
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void copy_isClosedToOtherAccounts_alsoOnItsWay() throws Exception {
        String digest = digest(source);
        List<String> modes = new ArrayList<>();
        InputStream watched =
                new InputStream() {
                    @Override
                    public int read() throws IOException {
                        modes.add(mode(FileTrees.children(root).getFirst()));
                        return -1;
                    }
                };
        assertThatThrownBy(() -> releases.receive(digest, watched)).hasMessageContaining("early");
        assertThat(modes).containsOnly("rwx------");

        upload(source, digest);

        assertThat(mode(root.resolve(digest))).endsWith("---");
        assertThat(Files.getAttribute(root.resolve(digest), "unix:gid"))
                .isEqualTo(SystemAccount.named(READER).gid());
        assertThat(archive(source, "daemon").manifest().digest()).isNotEqualTo(digest);
    }

    @Test
    @SystemTest
    void certificate_withoutTheAccountOfTheDataPlane_isClosedToTheGroupOfNobody() throws Exception {
        RequiredPrivileges.root();

        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        archive(source.resolve("run"), Artifact.DATA_PLANE).whole().writeTo(archive);

        extract(archive.toByteArray(), directory);

        Path copy = directory.resolve("run");
        assertThat(Files.getOwner(copy).getName() + " " + mode(copy))
                .isEqualTo(
                        UserDatabase.user(Artifact.DATA_PLANE).isPresent()
                                ? "root rwxr-xr-x"
                                : "nobody r--------");
    }

    @Test
    void links_stayLinks_andTheirTargetsAreNotRead() throws Exception {
        Path secret = Files.writeString(directory.resolve("secret"), "first");
        Files.createSymbolicLink(source.resolve("lib/inside"), Path.of("../run"));
        Files.createSymbolicLink(source.resolve("lib/absolute"), source.resolve("run"));
        Files.createSymbolicLink(source.resolve("lib/loop"), Path.of(".."));
        Files.createSymbolicLink(source.resolve("outside"), secret);
        String digest = digest(source);
        Files.writeString(secret, "second");

        upload(source, digest);

        Path copy = root.resolve(digest).resolve("app");
        assertThat(Files.readSymbolicLink(copy.resolve("lib/inside"))).hasToString("../run");
        assertThat(copy.resolve("lib/absolute").toRealPath()).isEqualTo(copy.resolve("run"));
        assertThat(Files.readSymbolicLink(copy.resolve("outside"))).isEqualTo(secret);
        releases.prune(Set.of());
        assertThat(secret).hasContent("second");
    }

    @Test
    void relativeLinkOutOfTheDirectory_isRefusedByName() throws Exception {
        Files.createSymbolicLink(source.resolve("lib/up"), Path.of("../../secret"));

        assertThatThrownBy(() -> digest(source)).hasMessageContainingAll("lib/up", "leads out of");
    }

    @Test
    void linkOnTheWayToTheDirectory_isNotFollowed() throws Exception {
        Path link = Files.createSymbolicLink(directory.resolve("link"), source);

        assertThatThrownBy(() -> digest(link)).hasMessageContaining("is a symbolic link");
        assertThatThrownBy(() -> digest(link.resolve("lib")))
                .hasMessageContaining("is a symbolic link");
    }

    @Test
    void upload_arrivesWhole_withItsProgramsExecutable() throws Exception {
        String digest = digest(source);

        upload(source, digest);

        Path copy = root.resolve(digest).resolve("app");
        assertThat(digest(copy)).isEqualTo(digest);
        assertThat(
                        PosixFilePermissions.toString(
                                Files.getPosixFilePermissions(copy.resolve("run"))))
                .isEqualTo("rwxr-xr-x");
        assertThat(Manifest.read(root.resolve(digest + ".manifest")).digest()).isEqualTo(digest);
    }

    @Test
    void digest_followsTheContents_notTheTimes() throws Exception {
        String digest = digest(source);

        Files.setLastModifiedTime(source.resolve("run"), FileTime.fromMillis(0));
        assertThat(digest(source)).isEqualTo(digest);

        Files.move(source.resolve("run"), source.resolve("start"));
        assertThat(digest(source)).isNotEqualTo(digest);
    }

    @Test
    void filesThatChangeAfterThePlan_areRefused() throws Exception {
        String digest = digest(source);
        Files.writeString(source.resolve("run"), "other");

        assertThatThrownBy(() -> upload(source, digest)).hasMessageContaining("have changed");
        assertThat(root).isEmptyDirectory();
    }

    @Test
    void prune_keepsTheNamedReleasesAndForeignFiles() throws Exception {
        String kept = digest(source.resolve("run"));
        upload(source.resolve("run"), kept);
        upload(source, digest(source));
        Files.createDirectory(root.resolve("0123456789abcdef.partial-1"));
        Files.createFile(root.resolve(kept + ".0123456789abcdef.index"));
        Files.writeString(root.resolve("notes"), "");

        releases.prune(Set.of(kept));

        assertThat(root.toFile().list())
                .containsExactlyInAnyOrder(kept, kept + ".manifest", "notes");
    }

    @Test
    void pathsOutsideTheDirectory_areRefused() throws Exception {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        new DataOutputStream(archive).writeUTF(READER);
        archive.write('d');
        new DataOutputStream(archive).writeUTF("../escaped");

        assertThatThrownBy(() -> extract(archive.toByteArray(), source))
                .hasMessageContaining("outside");
        assertThatThrownBy(() -> releases.receive("../escaped", InputStream.nullInputStream()))
                .hasMessageContaining("not a digest");
    }

    @Test
    @SystemTest
    void restoredDirectory_ofAnotherUserNumber_isRefusedWithTheRemedy() throws Exception {
        RequiredPrivileges.root();
        Path uploads = Files.createDirectory(directory.resolve("uploads"));
        Files.setAttribute(uploads, "unix:uid", 900);

        assertThatThrownBy(() ->
                        LocalSystem.own(
                                new MachineClient.Ownership(uploads, List.of("nobody"), true)))
                .hasMessageContaining("chown -hR --from=900 nobody:65534 " + uploads);
        assertThat(Files.getAttribute(uploads, "unix:uid")).isEqualTo(900);
    }

    @Test
    @SystemTest
    void build_runsAsTheAccount_andIsPrunedWithoutFollowingItsLinks() throws Exception {
        RequiredPrivileges.root();
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        LocalSystem.createRootDirectory(root);
        Artifact result = new Artifact("app", "nobody", "0123456789abcdef", "web", true);
        Path log = directory.resolve("web.build.log");
        Task task =
                new Task(
                        "web",
                        "build",
                        Map.of(
                                "user",
                                "nobody",
                                "log",
                                log.toString(),
                                "directory",
                                root.resolve(result.digest()).resolve("web").toString(),
                                "command",
                                "mkdir cache && ln -s %s cache/link && chmod 500 cache && printf $(id -un)"
                                        .formatted(source)));
        Tasks tasks =
                new Tasks(
                        AgentPaths.of("", directory.resolve("state")),
                        releases,
                        SecretSource.NONE,
                        Optional::empty);

        for (int attempt = 0; attempt < 2; attempt++) {
            tasks.start(new Build(List.of("n1"), result, task));
            assertThat(new Poll(Polling.LIMIT).until(() -> !tasks.status(task).running())).isTrue();
            assertThat(tasks.status(task).failure()).isEmpty();
        }
        releases.endBuild(new Build(List.of("n1"), result, task));
        releases.prune(Set.of());

        assertThat(log).content().isEqualTo("nobody\nnobody\n");
        assertThat(root).isEmptyDirectory();
        assertThat(source.resolve("run")).exists();
    }

    @Test
    @SystemTest
    void builtRelease_refusesEveryWriteOfItsAccount_exceptInScratch() throws Exception {
        RequiredPrivileges.root();
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Artifact result = new Artifact("app", "nobody", "0123456789abcdef", "web", true);
        Build build =
                new Build(
                        List.of("n1"),
                        result,
                        new Task("web", "build", Map.of("scratch", "var/tmp")));
        releases.beginBuild(build);
        asNobody(
                result,
                "umask 077; mkdir -p lib var/tmp; echo a >lib/a; echo b >b; ln b var/tmp/b; ln -s %s link"
                        .formatted(source));
        Object mode = Files.getAttribute(source, "unix:mode");

        releases.endBuild(build);

        String attempts =
                "cat lib/a b; for f in new lib/new lib/a b var/new var/tmp/new; do chmod u+w . lib lib/a var; echo >>$f && echo $f; done 2>/dev/null; true";
        assertThat(asNobody(result, attempts).lines()).containsExactly("a", "b", "var/tmp/new");
        assertThat(Files.getAttribute(source, "unix:mode")).isEqualTo(mode);
        releases.prune(Set.of());
        assertThat(root).isEmptyDirectory();
    }

    private String asNobody(Artifact result, String script) throws Exception {
        List<String> command = new ArrayList<>(SystemAccount.named("nobody").commandPrefix());
        command.addAll(
                List.of(
                        "bash",
                        "-c",
                        "cd $0 && { " + script + "; }",
                        root.resolve(result.digest()).resolve(result.name()).toString()));
        return SystemPrograms.run(command.toArray(String[]::new));
    }

    @Test
    void unpackedRelease_reachesAnotherMachine_unlessItIsIncomplete() throws Exception {
        Files.createSymbolicLink(source.resolve("lib/link"), source.resolve("run"));
        SystemPrograms.run("ln", "-s", "lib/", source + "/slash");
        String digest = digest(source);
        upload(source, digest);
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        releases.send(new Artifact("app", READER, digest, "app", true), sent);
        Path other = directory.resolve("other/releases");

        assertThatThrownBy(() ->
                        new Releases(other)
                                .receive(
                                        digest,
                                        new ByteArrayInputStream(
                                                sent.toByteArray(), 0, sent.size() - 1)))
                .isInstanceOf(IOException.class);
        assertThat(other.resolve(digest)).doesNotExist();

        new Releases(other).receive(digest, new ByteArrayInputStream(sent.toByteArray()));
        assertThat(other.resolve(digest + "/app/lib/large"))
                .hasSameBinaryContentAs(source.resolve("lib/large"));
    }

    private Artifact uploadBundle(Map<String, String> copies) throws Exception {
        Archive bundle =
                Archive.of(
                        new TreeMap<>(
                                Map.of(
                                        "platform",
                                        FileList.scan(
                                                tree(source.resolve("run")), HashCache.none()),
                                        "0a-1",
                                        FileList.scan(tree(source), HashCache.none()))));
        Artifact artifact =
                new Artifact(
                        Artifact.PLATFORM_FILE,
                        "root",
                        bundle.manifest().digest(),
                        "platform",
                        false);
        upload(new Archive(bundle.manifest(), bundle.trees(), copies), artifact);
        assertThat(root.resolve(artifact.digest() + "/0a-1/app/lib/large"))
                .hasSameBinaryContentAs(source.resolve("lib/large"));
        return artifact;
    }

    @Test
    void bundle_sharesTheFilesOfARelease_andOutlivesIt() throws Exception {
        uploadBundle(Map.of());
        String release = uploadLarge("one");

        String bundle = uploadBundle(Map.of("0a-1", release)).digest();

        assertThat(sentBytes.get()).isLessThan(100);
        Path shared = root.resolve(bundle + "/0a-1/app/lib/large");
        assertThat(Files.isSameFile(shared, root.resolve(release + "/app/lib/large"))).isTrue();
        releases.prune(Set.of(bundle));
        assertThat(shared).hasSize(4 << 20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rm -r $PWD", "rm app/first", "truncate -s 40 $PWD.manifest"})
    void bundle_whoseReleaseIsAbsentOrDamaged_isSentWhole(String damage) throws Exception {
        String release = uploadLarge("one");
        SystemPrograms.run("sh", "-ec", "cd \"$0\"; " + damage, root.resolve(release).toString());

        uploadBundle(Map.of("0a-1", release));

        assertThat(sentBytes.get()).isGreaterThan(4 << 20);
    }

    @Test
    void unpackedBundle_isSentWithItsDigest() throws Exception {
        Artifact artifact = uploadBundle(Map.of());
        ByteArrayOutputStream sent = new ByteArrayOutputStream();

        releases.send(artifact, sent);

        new Releases(directory.resolve("other"))
                .receive(artifact.digest(), new ByteArrayInputStream(sent.toByteArray()));
        assertThat(directory.resolve("other/" + artifact.digest() + "/0a-1/app/run")).exists();
    }
}
