package io.aplomb.storage.gluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.host.process.SystemPrograms;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the comparison on directories that are laid out as bricks. VolumeTest has real ones. */
@SystemTest
class BrickCopyTest {
    /** Each GFID is a pair of digits, followed by zeros. */
    private static final String FUNCTIONS =
            """
            cd "$0"
            gfid() { setfattr -h -n trusted.gfid -v 0x${1}000000000000000000000000000000 "$2"; }
            uuid() { echo ${1}000000-0000-0000-0000-000000000000; }
            handle() { echo copy/.glusterfs/$1/00/$(uuid $1); }
            record() { d=source/.glusterfs/indices/entry-changes/$(uuid dd); mkdir -p $d; touch $d/$1; }
            missed() { record $1; setfattr -n trusted.afr.copy -v 0x000000000000000000000001 source/d; }
            odd=$(printf 'caf\\351')
            """;

    @TempDir Path directory;

    @BeforeEach
    void createBricks() throws Exception {
        RequiredTool.path("setfattr");
        sh(
                """
                mkdir -p source/d/$odd; gfid dd source/d; gfid 22 source/d/$odd
                setfattr -n trusted.gfid -v 0x00000000000000000000000000000001 source
                echo first >source/d/file; gfid 11 source/d/file; ln source/d/file source/d/$odd/second
                ln -s absent source/d/link; gfid 33 source/d/link
                cp -r --preserve=mode,timestamps,xattr source copy
                mkdir -p source/.glusterfs/indices/xattrop
                """);
    }

    private String sh(String script) throws Exception {
        return SystemPrograms.run("sh", "-ec", FUNCTIONS + script, directory.toString());
    }

    private byte[] manifest() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        BrickManifest.write(
                new BrickFiles(directory.resolve("source")),
                "trusted.afr.copy",
                new DataOutputStream(bytes));
        return bytes.toByteArray();
    }

    private long complete(byte[] manifest) throws Exception {
        return BrickCopy.complete(
                new BrickFiles(directory.resolve("copy")),
                new DataInputStream(new ByteArrayInputStream(manifest)));
    }

    @Test
    void equalCopy_getsItsHandlesAndHardLinks() throws Exception {
        assertThat(complete(manifest())).isEqualTo(5);

        assertThat(sh("stat -c %h copy/d/file; readlink $(handle dd) $(handle 33)").lines())
                .containsExactly(
                        "3", "../../00/00/00000000-0000-0000-0000-000000000001/d", "absent");
        assertThat(sh("[ $(readlink $(handle 22)) = ../../dd/00/$(uuid dd)/$odd ] && echo same"))
                .contains("same");
    }

    @Test
    void namesThatHaveChanged_areLeftToTheHeals_withAllBelowThem() throws Exception {
        // The directory was away while it was copied, and the copy has also caught it elsewhere.
        sh(
                """
                missed $odd; missed away; missed deleted
                cp -a copy/d/$odd copy/d/away; rm copy/d/$odd/second
                setfattr -n trusted.gfid2path.own -v $(uuid dd)/file copy/d/file
                setfattr -n trusted.gfid2path.other -v $(uuid 22)/second copy/d/file
                touch copy/d/deleted; gfid 44 copy/d/deleted; touch copy/d/unknown source/d/unknown
                """);

        assertThat(complete(manifest())).isEqualTo(3);
        assertThat(sh("getfattr -m gfid2path copy/d/file"))
                .contains(".own")
                .doesNotContain(".other");
        assertThat(sh("ls copy/d; ls copy/.glusterfs").lines())
                .containsExactly("file", "link", "00", "11", "33", "dd", "indices");
        assertThat(sh("[ -f copy/.glusterfs/indices/entry-changes/$(uuid dd)/$odd ] && echo kept"))
                .contains("kept");
    }

    @Test
    void recordOfAFailedOperation_forWhichNoHealComes_doesNotCount() throws Exception {
        sh("record $odd; setfattr -n trusted.afr.copy -v 0x000000000000000100000000 source/d");

        assertThat(complete(manifest())).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    rm copy/d/file | the copy lacks d/file
                    gfid 55 copy/d/file | the copy lacks d/file
                    rm copy/d/link; mkdir copy/d/link; gfid 33 copy/d/link | the copy lacks d/link
                    truncate -s 2 copy/d/file | size 2
                    touch -d @7 copy/d/file | time 7
                    chmod 777 copy/d | mode 40777
                    setfattr -n user.note -v new copy/d/file | the copy of d/file has
                    chown 4321 copy/d/file | owner 4321
                    setfattr -x trusted.gfid copy | the attributes of the top directory
                    """)
    void differenceWithoutARecord_isRefused(String damage, String message) throws Exception {
        sh(damage);

        assertThatThrownBy(() -> complete(manifest())).hasMessageContaining(message);
    }

    @Test
    void pendingFile_mayDiffer_butMustExist() throws Exception {
        sh("echo more >>source/d/file; touch source/.glusterfs/indices/xattrop/$(uuid 11)");
        assertThat(complete(manifest())).isEqualTo(5);

        sh("rm -r copy/.glusterfs copy/d/file");
        assertThatThrownBy(() -> complete(manifest())).hasMessage("the copy lacks d/file");
    }

    @Test
    void interruptedComparison_leavesNeitherHandlesNorHardLinks() throws Exception {
        complete(manifest());
        BrickStaging staging = new BrickStaging(directory.resolve("brick"));
        sh("mkdir %1$s; mv copy %1$s".formatted(staging.directory().getFileName()));

        assertThat(staging.prepareCopy()).isTrue();
        assertThat(sh("cd .brick.*/copy; ls -A; find . -type f -printf '%n\\n'").lines())
                .containsExactly("d", "1");
    }

    @Test
    void manifestThatEndsEarly_isRefused() throws Exception {
        byte[] whole = manifest();

        assertThatThrownBy(() -> complete(Arrays.copyOf(whole, whole.length - 2)))
                .isInstanceOf(EOFException.class);
    }
}
