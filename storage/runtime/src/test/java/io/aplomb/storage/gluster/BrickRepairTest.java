package io.aplomb.storage.gluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.rpc.Json;
import io.aplomb.storage.volume.GlusterReply.HealEntry;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the repair on directories that are laid out as bricks. VolumeTest has real ones. */
@SystemTest
class BrickRepairTest {
    /** Each GFID is a pair of digits, followed by zeros. */
    private static final String FUNCTIONS =
            """
            cd "$0"
            gfid() { setfattr -h -n trusted.gfid -v 0x${1}000000000000000000000000000000 "$2"; }
            uuid() { echo ${1}000000-0000-0000-0000-000000000000; }
            handle() { echo sink/.glusterfs/$1/00/$(uuid $1); }
            missed() { for name; do touch source/.glusterfs/indices/entry-changes/$(uuid dd)/$name; done; }
            """;

    @TempDir Path directory;

    @BeforeEach
    void createBricks() throws Exception {
        RequiredTool.path("setfattr");
        sh(
                "mkdir -p source/d sink/d sink/.glusterfs source/.glusterfs/indices/entry-changes/$(uuid dd); gfid dd source/d; gfid dd sink/d");
    }

    private String sh(String script) throws Exception {
        return SystemPrograms.run("sh", "-ec", FUNCTIONS + script, directory.toString());
    }

    private BrickFiles brick(String name) {
        return new BrickFiles(directory.resolve(name));
    }

    private int repair(String pendingPath) throws Exception {
        BrickFiles source = brick("source");
        BrickRepair.Request request =
                source.missedChanges(
                        source.directoriesOf(List.of(new HealEntry("", pendingPath, ""))));
        return BrickRepair.run(
                brick("sink"), Json.read(Json.write(request), BrickRepair.Request.class));
    }

    @Test
    void entriesWithoutHandles_getThem_andKeepTheirContents() throws Exception {
        sh(
                """
                odd=sink/d/$(printf 'caf\\351'); echo part >"$odd"; gfid 11 "$odd"
                mkdir sink/d/sub; gfid 22 sink/d/sub
                ln -s sub sink/d/link; gfid 33 sink/d/link
                """);

        assertThat(repair("/d/file")).isEqualTo(3);
        assertThat(sh("cat $(handle 11); readlink $(handle 22) $(handle 33)").lines())
                .containsExactly(
                        "part", "../../dd/00/dd000000-0000-0000-0000-000000000000/sub", "sub");
        assertThat(repair("/d/file")).isZero();
    }

    @Test
    void concurrentRepairs_linkEachFileOnce() throws Exception {
        sh("for i in $(seq 10 99); do touch sink/d/$i; gfid $i sink/d/$i; done");

        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Callable<Integer> repair = () -> repair("/d/10");
            List<Future<Integer>> results = threads.invokeAll(Collections.nCopies(8, repair));

            assertThat(sh("stat -c %h sink/d/*").lines()).containsOnly("2");
            assertThat(results).extracting(Future::state).containsOnly(Future.State.SUCCESS);
        }
    }

    @Test
    void secondNameOfAHealedFile_isLinkedToIt_onlyIfItIsEmpty() throws Exception {
        sh(
                """
                mkdir -p sink/.glusterfs/11/00; echo healed >sink/d/first; gfid 11 sink/d/first; ln sink/d/first $(handle 11)
                touch sink/d/empty; gfid 11 sink/d/empty; echo other >sink/d/written; gfid 11 sink/d/written
                """);

        repair("/d/first");
        assertThat(sh("cd sink/d; cat empty written").lines()).containsExactly("healed", "other");
    }

    @Test
    void entryWithoutGfid_isDeleted_onlyIfItIsEmptyAndAClientHasDeletedIt() throws Exception {
        sh(
                """
                missed deleted written identified present tree; touch source/d/present
                cd sink/d; touch deleted identified present unlisted; echo data >written; gfid 11 identified
                mkdir tree; touch tree/file
                """);

        repair("/d");
        assertThat(sh("ls sink/d").lines())
                .containsExactly("identified", "present", "tree", "unlisted", "written");
    }

    @Test
    void missedSymbolicLink_isCreatedWithItsTargetAndOwner() throws Exception {
        sh(
                "missed link; ln -s ..//x/ source/d/link; chown -h 12:34 source/d/link; gfid 11 source/d/link");

        repair("/d/link");
        assertThat(sh("readlink sink/d/link; stat -c %u:%g sink/d/link").lines())
                .containsExactly("..//x/", "12:34");
    }

    @Test
    void pendingLink_withoutARecordOrAUtf8Name_isCreatedOnce() throws Exception {
        sh(
                """
                cd source; odd=d/$(printf 'caf\\351'); ln -s x $odd; gfid 11 $odd; ln $odd ${odd}2
                ln -s y d/untouched; gfid 22 d/untouched
                mkdir -p .glusterfs/indices/xattrop .glusterfs/dd/00 .glusterfs/11/00
                ln -s ../../../d .glusterfs/dd/00/$(uuid dd); ln $odd .glusterfs/11/00/$(uuid 11)
                cd .glusterfs/indices/xattrop; touch xattrop-$(uuid 99) $(uuid dd) $(uuid 11)
                """);
        List<HealEntry> pending = brick("source").pending("source");

        assertThat(pending)
                .extracting(HealEntry::path)
                .containsExactlyInAnyOrder("/d", "<gfid:11000000-0000-0000-0000-000000000000>");
        assertThat(repair("/d")).isOne();
        assertThat(sh("readlink sink/d/caf* $(handle 11); ls sink/d | wc -l").lines())
                .containsExactly("x", "x", "1");
    }

    @Test
    void outdatedName_isRemoved_withTheHandleOfItsLastName() throws Exception {
        sh(
                """
                mkdir -p sink/.glusterfs/11/00 sink/d/tree/sub; gfid 22 sink/d/tree
                echo old >sink/d/first; gfid 11 sink/d/first; ln sink/d/first sink/d/second; ln sink/d/first $(handle 11)
                """);
        BrickNames names = new BrickNames(brick("sink"));
        UUID file = new UUID(0x11L << 56, 0);
        UUID tree = new UUID(0x22L << 56, 0);

        assertThat(names.remove(new BrickRepair.Name("/d", "first"), tree, false)).isFalse();
        assertThat(names.remove(new BrickRepair.Name("/d", "tree"), tree, false)).isFalse();
        assertThat(names.remove(new BrickRepair.Name("/d", "first"), file, false)).isTrue();
        assertThat(sh("cat $(handle 11)")).startsWith("old");
        assertThat(names.remove(new BrickRepair.Name("/d", "second"), file, false)).isTrue();
        assertThat(sh("ls sink/d; ls sink/.glusterfs/11/00").lines()).containsExactly("tree");
    }

    @Test
    void outdatedName_ofAFileThatWasRenamed_leavesItsContents() throws Exception {
        sh(
                "mkdir -p sink/.glusterfs/11/00; echo newest >sink/d/log; gfid 11 sink/d/log; ln sink/d/log $(handle 11)");
        BrickNames names = new BrickNames(brick("sink"));

        assertThat(names.remove(new BrickRepair.Name("/d", "log"), new UUID(0x11L << 56, 0), true))
                .isTrue();
        assertThat(sh("ls sink/d; cat $(handle 11)").lines()).containsExactly("newest");
    }

    @Test
    void directoryThatIsALinkOnOneBrick_isNotFollowed() throws Exception {
        sh("missed file; mv sink/d outside; touch outside/file; ln -s ../outside sink/d");

        repair("/d/file");
        assertThat(directory.resolve("outside/file")).exists();
        assertThat(brick("sink").countNames(List.of("/", "/d", "/absent")))
                .isEqualTo(Map.of("/", 2L));
    }
}
