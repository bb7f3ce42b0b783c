package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.platform.WritablePaths;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.platform.compile.Build;
import io.aplomb.platform.compile.OwnDirectories;
import io.aplomb.platform.compile.Task;
import io.aplomb.platform.plan.WrittenFiles;
import io.aplomb.platform.release.WebArchive;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts for an application's shared directories on real files. */
class OwnDirectoriesTest {

    private static final FileTime TIME = FileTime.fromMillis(1_600_000_000_000L);

    @TempDir private Path directory;
    private Path root;
    private Path files;
    private Path uploads;
    private int releases;
    private WritablePaths paths = new WritablePaths(List.of("public/uploads"), List.of("tmp"));

    @BeforeEach
    void createDirectories() throws Exception {
        root = Files.createDirectory(directory.resolve("releases"));
        files = Files.createDirectory(directory.resolve("shared"));
        uploads = files.resolve("public/uploads");
    }

    private static String shell(Path in, String script) throws Exception {
        return SystemPrograms.run("/bin/sh", "-ec", "cd \"$0\"; " + script, in.toString());
    }

    private static String run(Task task) throws Exception {
        return shell(Path.of(task.parameter("directory")), task.parameter("command"));
    }

    private Path release(String script) throws Exception {
        Path release = Files.createDirectories(root.resolve("%016x/web".formatted(++releases)));
        shell(release, "mkdir -p public/uploads ../%s; ".formatted(Build.BROUGHT) + script);
        return release;
    }

    private OwnDirectories directories(Path release) {
        return new OwnDirectories(
                "web",
                SystemAccount.current().name(),
                release.toString(),
                files.toString(),
                paths,
                false);
    }

    private Path deploy(String script) throws Exception {
        Path release = release(script);
        shell(release, OwnDirectories.linking(files.toString(), paths));
        run(directories(release).fill());
        return release;
    }

    /** Returns a release that has not been sealed. Its files are older than any later one. */
    private Path writableRelease(String script) throws Exception {
        Path release = release(script);
        shell(release, "touch ../" + Build.MARKER + "; sleep 0.03");
        return release;
    }

    private WrittenFiles examine(Path running) throws Exception {
        ApplicationClient.WrittenQuery query =
                new ApplicationClient.WrittenQuery(
                        directories(root.resolve("next")),
                        SystemAccount.current().name(),
                        List.of(running.toString()),
                        List.of(directory + "/webapps/ROOT"));
        return new WritableReleases(root).examine(new ApplicationClient.WrittenQuery[] {query})[0];
    }

    private void save(Path running) throws Exception {
        run(directories(root.resolve("next")).save(examine(running).releases()));
    }

    @Test
    void broughtFiles_followTheRelease_unlessTheApplicationHasChangedThem() throws Exception {
        String version =
                "cd public/uploads; mkdir empty; ln -s same link; for f in same changed deleted '-a b' 'c\nd'; do echo %s >\"./$f\"; done;";
        Path first = deploy(version.formatted("one"));
        shell(first, "cd public/uploads; echo own | tee changed >upload; rm deleted");

        Path second = deploy(version.formatted("two") + "echo two | tee new >upload");

        assertThat(
                        shell(
                                        second,
                                        "cd public/uploads; cat same link ./-a* c?d new changed upload")
                                .lines())
                .containsExactly("two", "two", "two", "two", "two", "own", "own");
        assertThat(uploads.resolve("deleted")).doesNotExist();
        assertThat(uploads.resolve("empty")).isEmptyDirectory();
        assertThat(second.resolve("tmp")).isDirectory();

        run(directories(first).fill());
        assertThat(uploads.resolve("same")).hasContent("one");
        assertThat(uploads.resolve("new")).hasContent("two");

        deploy("echo three >public/uploads/new");
        assertThat(uploads.resolve("new")).hasContent("three");
    }

    @Test
    void machineThatLacksTheAccount_asAReplacementDoes_hasNoWrittenFiles() throws Exception {
        ApplicationClient.WrittenQuery[] queries = {
            new ApplicationClient.WrittenQuery(
                    directories(root.resolve("next")),
                    "app-not-created-yet",
                    List.of(root.resolve("absent").toString()),
                    List.of())
        };

        assertThat(new WritableReleases(root).examine(queries))
                .singleElement()
                .satisfies(found -> assertThat(found.releases()).isEmpty());
    }

    @Test
    void pathThatIsAFile_orLeadsThroughALink_failsTheBuild() {
        assertThatThrownBy(() -> deploy("rmdir public/uploads; touch public/uploads"))
                .hasMessageContaining("public/uploads is a file");
        assertThatThrownBy(() -> deploy("ln -s %s public/all".formatted(files)))
                .hasMessageContaining("public/all leads to all of $FILES");
        assertThatThrownBy(() -> deploy("mv public www; ln -s www public"))
                .hasMessageContaining("'shared' cannot have a path through a symbolic link");
    }

    @Test
    void writtenFiles_areCopied_andTheReleaseIsKeptUntilThen() throws Exception {
        Path old = writableRelease("echo code >index.php; mkdir tmp __pycache__");
        shell(
                old,
                "mkdir public/uploads/2020; echo a >'public/uploads/2020/a b'; touch -d 2020-01-01 public/uploads/*/*; touch tmp/pid __pycache__/a.pyc");
        Releases machine = new Releases(root, Runnable::run);

        assertThat(examine(old))
                .isEqualTo(
                        new WrittenFiles("web", List.of(old.toString()), 0, List.of(), Map.of()));
        machine.prune(Set.of());
        save(old);
        assertThat(uploads.resolve("2020/a b")).hasContent("a");

        shell(old, "echo late >public/uploads/late");
        Files.delete(uploads.resolve("2020/a b"));
        machine.prune(Set.of());
        save(old);
        assertThat(uploads.resolve("late")).hasContent("late");
        assertThat(uploads.resolve("2020")).isEmptyDirectory();

        machine.prune(Set.of());
        assertThat(root).isEmptyDirectory();
    }

    @Test
    void directory_thatIsSharedOnlyAfterAFailedRollout_isCopiedWhole() throws Exception {
        Path old = writableRelease("touch -d tomorrow Main.class; mkdir tmp");
        shell(old, "echo a | tee tmp/a >public/uploads/a");
        assertThat(examine(old).unnamed()).isZero();
        save(old);
        Files.delete(uploads.resolve("a"));

        paths = new WritablePaths(List.of("public", "tmp"), List.of());
        save(old);

        assertThat(files.resolve("tmp/a")).hasContent("a");
        assertThat(uploads).isEmptyDirectory();
        assertThat(examine(root.resolve("other")).releases()).isEmpty();
    }

    @Test
    void twoVersionsOfAFile_andFilesThatNoKeyNames_areNeverRemoved() throws Exception {
        String upload = "echo %1$s >public/uploads/a; touch -d %1$s-01-01 public/uploads/a";
        Path first = writableRelease("true");
        Path second = writableRelease("true");
        Path third = writableRelease("true");
        Path fourth = writableRelease("true");
        shell(first, upload.formatted("2021"));
        shell(second, upload.formatted("2022"));
        shell(third, upload.formatted("2020"));
        shell(fourth, "echo rows >site.db");

        assertThat(examine(fourth).examples()).containsExactly("site.db");
        save(fourth);
        new Releases(root, Runnable::run).prune(Set.of());

        assertThat(uploads.resolve("a")).hasContent("2022");
        assertThat(
                        shell(
                                        root,
                                        "for d in */web; do (cd $d; xargs cat <%s); done"
                                                .formatted(OwnDirectories.LEFT))
                                .lines())
                .containsExactly("2021", "2020", "rows");
        assertThat(examine(fourth).unnamed()).isZero();
    }

    @Test
    void filesInAnArchiveThatTomcatHasUnpacked_areCopied() throws Exception {
        Path unpacked = Files.createDirectories(directory.resolve("webapps/ROOT"));
        shell(
                unpacked,
                "mkdir -p META-INF public/uploads; touch index.jsp; touch -d 2020-01-01 META-INF/war-tracker; sleep 0.03; echo a >public/uploads/a");

        assertThat(examine(unpacked))
                .isEqualTo(
                        new WrittenFiles(
                                "web", List.of(unpacked.toString()), 0, List.of(), Map.of()));
        save(unpacked);

        assertThat(uploads.resolve("a")).hasContent("a");
        assertThat(examine(unpacked).releases()).isEmpty();
    }

    @Test
    void filesInAReleaseWithoutABuild_areFound_andKeepIt() throws Exception {
        Path copy = release("touch index.php; ln index.php %s/linked".formatted(directory));
        shell(
                copy,
                "touch ${PWD%%/*}.manifest; sleep 0.03; rm %s/linked; echo a | tee site.db >public/uploads/a"
                        .formatted(directory));

        assertThat(examine(copy))
                .isEqualTo(
                        new WrittenFiles(
                                "web", List.of(copy.toString()), 1, List.of("site.db"), Map.of()));
        new Releases(root, Runnable::run).prune(Set.of());
        save(copy);
        new Releases(root, Runnable::run).prune(Set.of());

        assertThat(uploads.resolve("a")).hasContent("a");
        assertThat(copy.resolve(OwnDirectories.LEFT)).hasContent("site.db");
    }

    @Test
    void writableHome_isListed_andClosedWithoutALoss() throws Exception {
        HomeDirectory home = new HomeDirectory(Files.createDirectory(directory.resolve("home")));
        shell(home.path(), "chmod 700 .; mkdir .cache .n8n; echo a >.n8n/key");
        assertThat(home.entriesIfOpen()).contains(List.of(".n8n"));

        shell(home.path(), OwnDirectories.closeHome("web", "app-web").parameter("command"));

        assertThat(home.entriesIfOpen()).isEmpty();
        assertThat(shell(home.path(), "cat .n8n/key; stat -c %a . .npm").lines())
                .containsExactly("a", "500", "700");
        home.beginBuild();
        assertThat(home.entriesIfOpen()).isEmpty();
    }

    @Test
    void webArchive_isUnpackedWithItsTimes_unlessAPathLeavesIt() throws Exception {
        Path release = release("true");
        WebArchive valid = archive("WEB-INF/web.xml");
        valid.unpack(release);
        assertThat(Files.getLastModifiedTime(release.resolve("WEB-INF/web.xml"))).isEqualTo(TIME);

        assertThatThrownBy(() -> archive("../outside").unpack(release))
                .hasMessageContaining("a path outside");
        Files.writeString(valid.file(), "text");
        assertThatThrownBy(() -> valid.unpack(release))
                .hasMessageContaining("app.war is not a valid web archive");
    }

    private WebArchive archive(String name) throws Exception {
        Path file = directory.resolve("app.war");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file))) {
            out.putNextEntry(new ZipEntry(name).setLastModifiedTime(TIME));
        }
        return new WebArchive(file);
    }

    @Test
    void linkOfABuild_toOtherFiles_isReported() throws Exception {
        Path old =
                writableRelease("rmdir public/uploads; ln -s %s public/uploads".formatted(files));
        assertThat(examine(old).links()).isEmpty();

        Files.writeString(files.resolve("photo"), "");
        paths = new WritablePaths(List.of("public"), List.of());

        assertThat(examine(old).links())
                .isEqualTo(Map.of("public/uploads", files.toRealPath().toString()));
    }
}
