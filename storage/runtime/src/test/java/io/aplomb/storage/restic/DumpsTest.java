package io.aplomb.storage.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.host.backup.BackupEngine;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests plain and compressed dumps with the first restic on the search path. */
@SystemTest
class DumpsTest {
    private static final String WITHOUT_KEY = "[ -z \"$RESTIC_PASSWORD\" ]; ";

    @TempDir Path directory;
    private Restic restic;
    private Dumps dumps;

    @BeforeEach
    void createRepository() throws Exception {
        RequiredTool.path("zstd");
        sh("mkdir run vault unpacked; seq 300000 >table; tar -cf base table");
        restic =
                Restic.open(
                        RequiredTool.path("restic").toString(),
                        new Repository("vault", directory + "/vault", "key", "", ""),
                        directory.resolve("run"),
                        directory.resolve("cache"));
        restic.create();
        dumps = new Dumps(restic);
    }

    @AfterEach
    void close() {
        restic.close();
    }

    @Test
    void compressedDump_isReturnedAsItWasWritten_unlessItIsDamaged() throws Exception {
        Restic.Stored stored = dumps.storeCompressed(dump(WITHOUT_KEY + "cat base"), Map.of());
        Snapshot snapshot = restic.snapshots().getFirst();

        assertThat(snapshot.paths()).containsExactly("/base.tar.zst");
        assertThat(stored.bytes()).isEqualTo(Files.size(directory.resolve("base")));
        assertThat(repositoryBytes()).isLessThan(stored.bytes() / 2);
        dumps.feed(snapshot, shell(WITHOUT_KEY + "cmp base -"));
        assertThatThrownBy(() -> dumps.feed(snapshot, shell("echo full >&2; exit 2")))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageContainingAll("the extraction has failed with status 2", "full");

        sh(
                "dd if=/dev/zero of=$(ls -S vault/data/*/* | head -n1) bs=1 seek=50 count=16 conv=notrunc");
        assertThatThrownBy(() -> dumps.feed(snapshot, shell("cat >/dev/null")))
                .isInstanceOf(DamageException.class);
    }

    /** The commands of restic and tar in this test are those of release 1.0.0-rc3. */
    @Test
    void formerRelease_hasItsDumpsRestored_andUnpacksNothingOfACompressedOne() throws Exception {
        List<String> unpack = shell("tar --extract --file=- --ignore-zeros --directory=unpacked");
        String compressed = dumps.storeCompressed(dump("cat base"), Map.of()).snapshot();
        List<String> formerReader =
                restic.command("dump", "--no-lock", compressed, "/base.tar.zst");
        assertThatThrownBy(() -> restic.pipe(formerReader, unpack, Map.of()))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageContaining("the extraction has failed");
        assertThat(directory.resolve("unpacked")).isEmptyDirectory();

        restic.pipe(
                shell("cat base"),
                restic.command("backup", "--json", "--stdin", "--stdin-filename=base.tar"),
                Map.of());
        dumps.feed(restic.snapshots().getLast(), unpack);
        assertThat(directory.resolve("unpacked/table"))
                .hasSameBinaryContentAs(directory.resolve("table"));
    }

    @Test
    void compressedDump_whoseProgramFails_failsWithItsMessage() {
        assertThatThrownBy(() ->
                        dumps.storeCompressed(dump("cat base; echo broken >&2; exit 1"), Map.of()))
                .hasMessage("the dump has failed with status 1: broken");
    }

    /** Without a new beginning in the compressed stream, all that follows a change would be new. */
    @Test
    void compressedDump_afterAnInsertion_storesOnlyItsSurroundings() throws Exception {
        byte[] digits = new byte[64 << 20];
        new Random(1).nextBytes(digits);
        for (int i = 0; i < digits.length; i++) {
            digits[i] &= 0x3f;
        }
        Files.write(directory.resolve("table"), digits);
        var _ = dumps.storeCompressed(dump("cat table"), Map.of());
        long firstBytes = repositoryBytes();

        var _ = dumps.storeCompressed(dump("echo inserted; cat table"), Map.of());

        // restic's chunks have at most 8 MiB.
        assertThat(repositoryBytes() - firstBytes).isLessThan(firstBytes / 2);
    }

    private long repositoryBytes() throws Exception {
        return Long.parseLong(sh("cat vault/data/*/* | wc -c").strip());
    }

    private BackupEngine.Dump dump(String script) {
        return new BackupEngine.Dump("base.tar", shell(script), Map.of(), () -> {});
    }

    private List<String> shell(String script) {
        return List.of("sh", "-ec", "cd \"$0\"; " + script, directory.toString());
    }

    private String sh(String script) throws Exception {
        return SystemPrograms.run(shell(script).toArray(String[]::new));
    }
}
