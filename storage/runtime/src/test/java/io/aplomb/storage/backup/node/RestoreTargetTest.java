package io.aplomb.storage.backup.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.host.backup.BackupEngine;
import io.aplomb.host.backup.DatabaseCatalog;
import io.aplomb.storage.restic.GuardedDirectory;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the checks of the directory that a restore writes to. */
final class RestoreTargetTest {

    /** The set {@code other}, whose engine only knows its data directory. */
    private record OneSet(Path data) implements DatabaseCatalog {

        @Override
        public List<Description> sets() {
            return List.of(new Description("other", List.of("a"), "a", List.of(), SiteRole.NONE));
        }

        @Override
        public BackupEngine open(String name, List<String> definition) {
            return (BackupEngine)
                    Proxy.newProxyInstance(
                            BackupEngine.class.getClassLoader(),
                            new Class<?>[] {BackupEngine.class},
                            (_, _, _) -> data);
        }

        @Override
        public boolean isStarted(String name) {
            return true;
        }
    }

    @Test
    void dataDirectory_ofAnotherSet_isRefused(@TempDir Path data) throws Exception {
        DatabaseCatalog sets = new OneSet(data);
        Backups.requireUnshared(sets, "other", "a", data);
        Backups.requireUnshared(sets, "main", "b", data);
        Backups.requireUnshared(sets, "main", "a", Files.createDirectory(data.resolve("own")));
        assertThatThrownBy(() -> Backups.requireUnshared(sets, "main", "a", data))
                .hasMessageContaining("has the data of the set 'other'");
    }

    @Test
    void loopOfLinks_isRefused(@TempDir Path directory) throws Exception {
        Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));
        assertThatThrownBy(() -> GuardedDirectory.of(loop.resolve("new")))
                .hasMessageContaining("too many levels of symbolic links");
    }
}
