package io.aplomb.storage.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.rpc.Json;
import io.aplomb.storage.backup.Schedule;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests backups of directories, restores and repairs with the first restic on the search path. */
@SystemTest
class ResticTest {
    private static final String ALL_KINDS =
            """
            cd source; odd=$(printf 'caf\\351\\nb'); mkdir "$odd" empty; echo one >"$odd/$odd"; ln "$odd/$odd" second-name
            mkfifo fifo; ln fifo "$odd/fifo"; mknod null c 1 3; mknod -m 640 disk b 7 250
            ln -s "..//$odd/" "$odd/link"; ln -s /missing dangling; ln -P dangling also-dangling
            truncate -s 8M "$odd/sparse"; echo end >>"$odd/sparse"
            echo two >program; chown 1234:4321 program socket "$odd"; chown -h 1234 "$odd/link"; chmod 6755 program; chmod 1777 empty
            mv socket "$odd/"; ln "$odd/socket" socket-too; chown 1234:4321 .; chmod 2750 .
            """;

    /** The tar file has the contents, ACLs, extended attributes, device numbers and hard links. */
    private static final String DESCRIBE =
            """
            cd "$1"; export LC_ALL=C
            find . ! -name '*.skip' -printf '%y %m %U:%G %n %T@ %p -> %l\\n' | sort | cat -v
            find . -name sparse -printf '%b\\n' | awk '{ print $1 < 100 ? "has holes" : "is filled" }'
            tar -c --sort=name --xattrs --xattrs-include='*' --acls --numeric-owner --exclude='*.skip' \
                --pax-option=delete=atime,delete=ctime,exthdr.name=header . 2>/dev/null | sha256sum
            """;

    @TempDir Path directory;
    private Restic restic;

    @BeforeEach
    void createRepository() throws Exception {
        RequiredTool.path("rsync");
        sh("mkdir source run vault");
        restic = open();
        restic.create();
    }

    private Restic open() throws Exception {
        return open("key");
    }

    private Restic open(String password) throws Exception {
        return Restic.open(
                RequiredTool.path("restic").toString(),
                new Repository("vault", directory + "/vault", password, "", ""),
                directory.resolve("run"),
                directory.resolve("cache"));
    }

    @AfterEach
    void close() {
        restic.close();
    }

    @Test
    void changeOfPassword_admitsBothUntilThePreviousKeyIsRemoved() throws Exception {
        String previous = new RepositoryKeys(restic).current();
        new RepositoryKeys(restic).add("next");

        try (Restic next = open("next")) {
            restic.probe();
            RepositoryKeys keys = new RepositoryKeys(next);
            assertThat(keys.current()).isNotEqualTo(previous);
            keys.remove(previous);
            keys.remove(previous);
        }
        assertThatThrownBy(restic::probe).hasMessageContaining("wrong password");
    }

    private String sh(String script, String... arguments) throws Exception {
        return SystemPrograms.run(
                "sh",
                "-ec",
                "cd \"$0\"; " + script,
                directory.toString(),
                String.join("", arguments));
    }

    private Path work() throws IOException {
        return Files.createTempDirectory(directory, "work");
    }

    private GuardedDirectory guarded(String name) throws IOException {
        return GuardedDirectory.of(directory.resolve(name));
    }

    private String store() throws Exception {
        return restic.storeDirectory(
                        restic.tree(guarded("source"), List.of()), Optional.empty(), Map.of())
                .snapshot();
    }

    @Test
    void restore_ofEveryKindOfFile_returnsWhatWasSaved() throws Exception {
        for (String name : List.of("socket", "socket.skip")) {
            try (ServerSocketChannel server =
                    ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
                server.bind(UnixDomainSocketAddress.of(directory.resolve("source/" + name)));
            }
        }
        sh(ALL_KINDS + "mkdir cache; echo x >cache/file.skip");
        for (String name : List.of("source", "source/program")) {
            Files.getFileAttributeView(directory.resolve(name), UserDefinedFileAttributeView.class)
                    .write("note", StandardCharsets.UTF_8.encode(name));
        }
        String saved = sh(DESCRIBE, "source");
        Restic.Tree tree =
                restic.tree(
                        guarded("source"), List.of("socket.sk*", directory + "/source/cache/*"));
        Supplement supplement =
                Json.read(
                        Json.write(Supplement.scan(tree, work(), 0).supplement()),
                        Supplement.class);
        String snapshot = restic.storeDirectory(tree, Optional.empty(), Map.of()).snapshot();
        FileRestore.Producer producer =
                target -> {
                    restic.extract(snapshot, supplement, target);
                    return "";
                };

        new FileRestore(supplement, work()).fill(guarded("new/direct"), producer);
        assertThat(sh(DESCRIBE, "new/direct")).isEqualTo(saved).contains("has holes");
        assertThat(sh("find new -name '*.skip'")).isEmpty();

        sh(
                "mkdir -p home/outside live; chown 1234 home live; ln -s ../home/outside live/cache; ln -s ../home/outside/x live/program");
        FileRestore merged = new FileRestore(supplement, work());
        merged.merge(guarded("live"), producer);
        assertThat(merged.placedBytes()).isPositive();
        assertThat(sh(DESCRIBE, "live")).isEqualTo(saved);
        assertThat(directory.resolve("home/outside")).isEmptyDirectory();
    }

    @Test
    void restore_besideAnApplication_addsWhatIsMissing_andKeepsNewerFilesOnlyIfAsked()
            throws Exception {
        sh(
                """
                cd source; mkdir -p app/uploads/2026 app/-odd; cd app
                for i in $(seq 200); do echo $i >uploads/$i; echo $i >uploads/2026/$i; done
                echo saved | tee settings truncated '#note' ./-odd/-n; chown -R 1234 .; touch -d 2020-01-01 settings truncated
                """);
        String snapshot = store();
        FileRestore.Producer producer =
                target -> {
                    restic.extract(snapshot, Supplement.NONE, target);
                    return "";
                };
        sh(
                """
                mkdir -p live/app/uploads; cd live/app; echo new | tee settings uploads/own
                touch -d 2020-01-01 truncated; chown -R 1234 .
                """);

        new FileRestore(Supplement.NONE, work(), true).merge(guarded("live"), producer);

        assertThat(sh("diff -rq source live || true").lines())
                .containsExactly(
                        "Files source/app/settings and live/app/settings differ",
                        "Only in live/app/uploads: own");
        assertThat(sh("find live -mindepth 1 ! -uid 1234")).isEmpty();

        new FileRestore(Supplement.NONE, work()).merge(guarded("live"), producer);

        assertThat(sh("diff -rq source live || true")).isEqualTo("Only in live/app/uploads: own\n");
    }

    @Test
    void replacement_writesWhatDiffers_andDeletesTheLaterFilesOfOneDirectory() throws Exception {
        sh(
                """
                mkdir -p source/web/kept source/other; cd source/web
                echo saved | tee same edited deleted kept/file now-a-directory ../other/file; ln -s same link
                """);
        String snapshot = store();
        sh(
                """
                cp -a source live; cd live/web; rm deleted now-a-directory; mkdir -p now-a-directory/x later/y
                echo other | tee edited added kept/added ../other/file ../other/added; touch -r ../../source/web/edited edited
                """);
        String inode = sh("stat -c %i live/web/same");

        new FileRestore(Supplement.NONE, work())
                .replace(
                        guarded("live"),
                        directory.resolve("live/web"),
                        (target, path) ->
                                restic.extractPath(snapshot, Supplement.NONE, target, path));

        assertThat(sh("diff -rq --no-dereference source live || true").lines())
                .containsExactly(
                        "Only in live/other: added",
                        "Files source/other/file and live/other/file differ");
        assertThat(sh("stat -c %i live/web/same")).isEqualTo(inode);
    }

    @Test
    void restore_overRootsLinkToADirectory_replacesTheLink() throws Exception {
        sh("mkdir -p live elsewhere; ln -s ../elsewhere live/uploads");

        new FileRestore(Supplement.NONE, work())
                .merge(
                        guarded("live"),
                        target ->
                                SystemPrograms.run(
                                        "sh",
                                        "-ec",
                                        "cd $0; umask 022; mkdir -p uploads/2026; touch uploads/a uploads/2026/b",
                                        target.toString()));

        assertThat(sh("find live elsewhere -type f | sort"))
                .isEqualTo("live/uploads/2026/b\nlive/uploads/a\n");
    }

    @Test
    void filesOfManySnapshots_areReadThroughOneMount_andDamageIsStillRecognized() throws Exception {
        RequiredTool.path("fusermount");
        sh("chown 1234 vault; mkdir fetched");
        restic.close();
        restic = open();
        Path log = directory.resolve("source/log");
        for (int i = 0; i < 4; i++) {
            sh("head -c 100k /dev/urandom | tee source/log >version-" + i);
            restic.storeFiles(List.of(log), Map.of());
        }
        List<SnapshotFiles.Wanted> wanted = new ArrayList<>();
        for (Snapshot each : restic.snapshots()) {
            wanted.add(
                    new SnapshotFiles.Wanted(
                            each.id(),
                            log.toString(),
                            directory.resolve("fetched/" + wanted.size())));
        }

        assertThat(new SnapshotFiles(restic, work()).copyFromMount(wanted)).isTrue();

        sh("for i in 0 1 2 3; do cmp version-$i fetched/$i; done; rm fetched/*");
        sh(
                "dd if=/dev/zero of=$(ls -S vault/data/*/* | head -n 1) bs=1 seek=5000 count=16 conv=notrunc");
        assertThatThrownBy(() -> new SnapshotFiles(restic, work()).extract(wanted))
                .isInstanceOf(DamageException.class);
    }

    @Test
    void backup_withAParent_hasTheChangedFiles() throws Exception {
        sh("echo one | tee source/kept source/changed");
        String parent = store();
        sh("echo two >source/changed; mkdir copy");

        Restic.Stored stored =
                restic.storeDirectory(
                        restic.tree(guarded("source"), List.of()), Optional.of(parent), Map.of());

        restic.extract(stored.snapshot(), Supplement.NONE, directory.resolve("copy"));
        assertThat(sh("cat copy/kept copy/changed")).isEqualTo("one\ntwo\n");
        assertThat(restic.query("", "cat", "snapshot", stored.snapshot()))
                .contains("\"parent\": \"" + parent);
    }

    @Test
    void backup_ofABrick_hasNeitherGlustersFilesNorItsAttributes() throws Exception {
        sh(
                """
                cd source; mkdir app; echo one >app/file; ln app/file app/twin; ln -s file app/link; mkdir app/.glusterfs
                setfattr -n user.note -v mine . app/file; chown -R 1234 .
                """);
        String saved = sh(DESCRIBE, "source");
        sh(
                """
                cd source; touch -r . ../time; mkdir -p .glusterfs/ab .glusterfs-anonymous-inode-1; touch -r ../time .
                ln -P app/file app/link .glusterfs/ab; setfattr -h -n trusted.gfid -v 1 . app app/file app/link
                """);
        Restic.Tree tree = restic.brick(guarded("source")).orElseThrow();
        Supplement.Scan scan = Supplement.scan(tree, work(), 0);
        String snapshot = restic.storeDirectory(tree, Optional.empty(), Map.of()).snapshot();

        new FileRestore(scan.supplement(), work())
                .fill(
                        guarded("restored"),
                        target -> {
                            restic.extract(snapshot, scan.supplement(), target);
                            return "";
                        });

        assertThat(sh(DESCRIBE, "restored")).isEqualTo(saved);
        assertThat(scan.supplement().entries()).isEmpty();
        sh("echo ok >source/.glusterfs/health_check");
        assertThat(Supplement.scan(tree, work(), 0).fingerprint()).isEqualTo(scan.fingerprint());
        sh("cd source/app; touch -r file ../../time; echo two >file; touch -r ../../time file");
        assertThat(Supplement.scan(tree, work(), 0).fingerprint()).isNotEqualTo(scan.fingerprint());
    }

    @Test
    void extractionOfChanges_readsTheNewFilesOnly_andFindsDamageToThem() throws Exception {
        sh("cd source; mkdir d; echo 1 | tee same d/changed gone");
        String earlier = store();
        sh(
                """
                ls vault/data/*/* >packs; cd source; rm gone; mkdir new; echo 2 >d/changed
                head -c 100k /dev/urandom >new/a; echo 3 >"$(printf 'd/caf\\351[*\\nb')"
                """);
        String snapshot = store();
        Path target = work();

        restic.extractNew(earlier, snapshot, Supplement.NONE, target);

        assertThat(sh("cd \"$1\"; cat d/*; ls . new", target.toString()))
                .isEqualTo("3\n2\n.:\nd\nnew\n\nnew:\na\n");
        sh(
                "dd if=/dev/zero of=$(ls -S vault/data/*/* | grep -vFf packs | head -n 1) bs=1k seek=50 count=1 conv=notrunc");
        assertThatThrownBy(() -> restic.extractNew(earlier, snapshot, Supplement.NONE, work()))
                .isInstanceOf(DamageException.class);
    }

    @Test
    void laterFiles_addWhatExistedAtTheTime_andFollowNoLink() throws Exception {
        sh(
                """
                mkdir outside; cd source; mkdir d; echo old | tee d/edited-before d/edited-after d/deleted d/swapped
                ln -s "$PWD/../outside" link; ln -s one current; touch -h -d @1000 d/* link current
                """);
        String earlier = store();
        sh(
                """
                cd source; rm d/deleted link; mkdir new link late; ln -sfn two current
                echo new | tee d/edited-before d/edited-after d/swapped d/before d/after new/before new/after link/before late/after
                touch -h -d @2000 */*before link current; touch -d @500 d/swapped
                """);
        String later = store();
        Path copy = work();
        restic.extract(earlier, Supplement.NONE, copy);

        assertThat(new LaterFiles(earlier, later, Supplement.NONE, 3_000_000).addTo(restic, copy))
                .isEmpty();

        assertThat(
                        sh(
                                "cd \"$1\"; ls -A; readlink current; grep -r . | LC_ALL=C sort",
                                copy.toString()))
                .isEqualTo(
                        """
                        current
                        d
                        link
                        new
                        two
                        d/before:new
                        d/deleted:old
                        d/edited-after:old
                        d/edited-before:new
                        d/swapped:old
                        link/before:new
                        new/before:new
                        """);
        assertThat(directory.resolve("outside")).isEmptyDirectory();
    }

    @Test
    void laterFiles_keepAFileThatWasCreatedBeforeTheTime_andModifiedAfterIt() throws Exception {
        sh("echo old >source/saved");
        String earlier = store();
        sh(
                """
                cd source; mkdir d empty; echo first | tee d/photo d/racing "$(printf 'caf\\351')"
                sleep 1
                """);
        long timeMs = System.currentTimeMillis() / 1_000 * 1_000;
        sh(
                """
                cd source; echo second | tee saved d/photo caf* d/later empty/later
                sleep 1; echo third >d/later
                """);
        Supplement scanned =
                Supplement.scan(restic.tree(guarded("source"), List.of()), work(), 0).supplement();
        Supplement supplement = Json.read(Json.write(scanned), Supplement.class);
        sh("echo during the backup >source/d/racing");
        Path copy = work();
        restic.extract(earlier, Supplement.NONE, copy);

        List<Path> tooNew =
                new LaterFiles(earlier, store(), supplement, timeMs).addTo(restic, copy);

        assertThat(tooNew).hasSize(3).contains(Path.of("d/photo"), Path.of("d/racing"));
        assertThat(sh("cd \"$1\"; cat saved d/* caf*; ls d empty", copy.toString()))
                .isEqualTo("old\nsecond\nduring the backup\nsecond\nd:\nphoto\nracing\n\nempty:\n");
    }

    @Test
    void supplement_ofAnEarlierRelease_hasNoTimesOfCreation() throws Exception {
        assertThat(
                        Json.read(
                                "{'top': '', 'specialFiles': 0, 'entries': []}".replace('\'', '"'),
                                Supplement.class))
                .isEqualTo(Supplement.NONE);
    }

    @Test
    void restore_ofOnePath_leavesTheOthersAlone() throws Exception {
        sh(
                "cd source; mkdir -p 'app/[a], b'; echo old | tee 'app/[a], b/file' app/other; chown -R 1234 app; chmod 700 app");
        GuardedDirectory source = guarded("source");
        Supplement supplement =
                Supplement.scan(restic.tree(source, List.of()), work(), 0).supplement();
        String snapshot = store();
        String saved = sh(DESCRIBE, "source/app/[a], b");
        sh("cd source/app; rm -r '[a], b'; echo new >other; ln -s ../../vault link");

        FileRestore.PathProducer producer =
                (target, path) -> restic.extractPath(snapshot, supplement, target, path);

        new FileRestore(supplement, work()).mergePath(source, Path.of("app/[a], b"), producer);

        assertThat(sh(DESCRIBE, "source/app/[a], b")).isEqualTo(saved);
        assertThat(sh("cat source/app/other; stat -c %u:%a source/app"))
                .isEqualTo("new\n1234:700\n");
        Map<String, String> refusals =
                Map.of(
                        "../vault",
                        "is not below",
                        "app/link/config",
                        "symbolic link",
                        "app/absent",
                        "does not have");
        for (Map.Entry<String, String> refusal : refusals.entrySet()) {
            FileRestore restore = new FileRestore(supplement, work());
            Path path = Path.of(refusal.getKey());
            assertThatThrownBy(() -> restore.mergePath(source, path, producer))
                    .hasMessageContaining(refusal.getValue());
        }
    }

    @Test
    void directory_replacedByALinkAfterItsCheck_isNeitherReadNorWritten() throws Exception {
        sh("mkdir -p home/files secret; echo x >secret/key; chown -R 1234 home");
        GuardedDirectory files = guarded("home/files");
        GuardedDirectory below = guarded("home/files/new");
        Restic.Tree tree = restic.tree(files, List.of());
        List<String> mounted = files.mountedAt(Files.createDirectory(directory.resolve("mount")));
        sh("ln -s $PWD/secret home/files/link");
        assertThatThrownBy(() -> SystemPrograms.run(tree.inside(), "cat", "link/key"))
                .hasMessageContaining("Too many levels of symbolic links");
        assertThatThrownBy(
                        () -> SystemPrograms.run(mounted, "touch", directory + "/mount/link/new"))
                .hasMessageContaining("Too many levels of symbolic links");

        sh("mv home/files home/old; ln -s $PWD/secret home/files");
        assertThatThrownBy(() -> restic.storeDirectory(tree, Optional.empty(), Map.of()))
                .hasMessageContaining("was replaced by a symbolic link");
        assertThatThrownBy(() -> SystemPrograms.run(mounted, "true"))
                .hasMessageContaining("was replaced by a symbolic link");
        assertThatThrownBy(below::create).hasMessageContaining("was replaced by a symbolic link");
        assertThatThrownBy(() -> guarded("home/files/new"))
                .hasMessageContaining("is a symbolic link that another user controls");
        assertThat(sh("ls secret")).isEqualTo("key\n");

        sh("ln -s secret own");
        assertThat(guarded("own/new").path())
                .isEqualTo(directory.toRealPath().resolve("secret/new"));
    }

    @Test
    void repository_ofAnotherAccount_isUsedWithoutFollowingItsLinks() throws Exception {
        sh("echo x >source/file; chown 1234 vault");
        restic.close();
        restic = open();
        restic.extract(store(), Supplement.NONE, work());

        sh("mv vault/snapshots outside; touch outside/x; ln -s $PWD/outside vault/snapshots");
        assertThatThrownBy(() -> restic.setAside("snapshots/x"))
                .hasMessageContaining("Too many levels of symbolic links");
    }

    @Test
    void repair_ofADamagedPack_keepsItsIntactData_andLetsABackupStoreTheRestAgain()
            throws Exception {
        sh("head -c 400k /dev/urandom >source/large; echo one >source/note");
        String first = store();
        sh(
                "dd if=/dev/zero of=$(ls -S vault/data/*/* | head -n 1) bs=1 seek=5000 count=16 conv=notrunc; echo two >source/note");
        assertThatThrownBy(() -> restic.extract(first, Supplement.NONE, work()))
                .isInstanceOf(DamageException.class);

        RepositoryRepair repair = new RepositoryRepair(restic);
        RepositoryRepair.Damage damage = repair.check();
        assertThat(damage.packs()).hasSize(1);
        repair.repair(damage, work());
        List<Snapshot> old = restic.snapshots();
        assertThat(repair.isComplete(old)).isFalse();

        store();
        assertThat(repair.isComplete(old)).isTrue();
        restic.extract(first, Supplement.NONE, Files.createDirectory(directory.resolve("copy")));
        assertThat(sh("cmp source/large copy/large; cat copy/note")).isEqualTo("one\n");
    }

    @Test
    void damage_thatOnlyAnOldBackupHas_isFoundOnTheDayOfItsShare() throws Exception {
        sh("head -c 400k /dev/urandom >source/large");
        store();
        String pack =
                sh("file=$(ls -S vault/data/*/* | head -n 1); dd if=/dev/zero of=$file bs=1 seek=5000 count=16 conv=notrunc status=none; basename $file; rm source/large; echo two >source/note")
                        .strip();
        restic.readAll(store());
        List<Integer> month =
                IntStream.range(0, Schedule.SHARES)
                        .mapToObj(day -> Schedule.share(Duration.ofDays(20_000 + day).toMillis()))
                        .toList();
        // restic assigns a file by the first byte of its name.
        int share = Integer.parseInt(pack.substring(0, 2), 16) % Schedule.SHARES + 1;
        RepositoryRepair repair = new RepositoryRepair(restic);

        assertThat(month).doesNotHaveDuplicates().contains(1, Schedule.SHARES);
        assertThat(repair.check(share % Schedule.SHARES + 1, Schedule.SHARES).inconsistent())
                .isFalse();
        assertThat(repair.check(share, Schedule.SHARES).packs()).containsExactly(pack);
    }

    @Test
    void readAll_ofOddAndSparseFiles_succeeds_andFindsDamageInTheLastOne() throws Exception {
        sh("touch source/socket; " + ALL_KINDS + "head -c 400k /dev/urandom >zz");
        String snapshot = store();
        restic.readAll(snapshot);

        sh(
                "dd if=/dev/zero of=$(ls -S vault/data/*/* | head -n 1) bs=1 seek=200000 count=16 conv=notrunc");
        assertThatThrownBy(() -> restic.readAll(snapshot)).isInstanceOf(DamageException.class);
    }

    @Test
    void failedReading_countsAsDamage_onlyIfItFailsAgainWhileTheRepositoryAnswers()
            throws Exception {
        sh("echo one >source/note");
        String snapshot = store();
        List<Snapshot> all = restic.snapshots();
        Iterator<String> faults =
                List.of(
                                "mv vault/index away",
                                "mv away vault/index",
                                "mv vault/index away",
                                "true",
                                "mv vault gone")
                        .iterator();
        Restic.Work<String> reading =
                () -> {
                    SystemPrograms.run("env", "--chdir=" + directory, "sh", "-c", faults.next());
                    restic.readAll(snapshot);
                    return "read";
                };

        assertThat(restic.confirmingDamage(reading)).isEqualTo("read");
        assertThatThrownBy(() -> restic.confirmingDamage(reading))
                .isInstanceOf(DamageException.class);
        assertThatThrownBy(() -> restic.confirmingDamage(reading))
                .isExactlyInstanceOf(IOException.class);
        assertThatThrownBy(() -> new RepositoryRepair(restic).isComplete(all))
                .isExactlyInstanceOf(IOException.class);
    }

    @Test
    void repair_ofADamagedIndexAndSnapshot_leavesAConsistentRepository() throws Exception {
        sh("echo one >source/note");
        store();
        sh(
                "for file in vault/index/* vault/snapshots/*; do dd if=/dev/zero of=$file bs=1 seek=50 count=16 conv=notrunc; done; rm -r cache");
        assertThatThrownBy(() -> store()).isInstanceOf(DamageException.class);

        RepositoryRepair repair = new RepositoryRepair(restic);
        RepositoryRepair.Damage first = repair.check();
        assertThat(first.mayHideMore()).isTrue();
        repair.repair(first, work());
        repair.repair(repair.check(), work());
        assertThat(repair.check().inconsistent()).isFalse();
    }
}
