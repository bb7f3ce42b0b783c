package io.aplomb.storage.backup.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.host.backup.BackupEngine;
import io.aplomb.host.backup.DatabaseCatalog;
import io.aplomb.linux.Processes;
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
    void link_ofAnotherUser_isRefused(@TempDir Path temporary) throws Exception {
        Path directory = temporary.toRealPath();
        Path real = Files.createDirectory(directory.resolve("real"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), real);
        Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));
        int otherUid = Processes.getuid() + 1;

        assertThat(Links.requireOwn(link)).isEqualTo(link);
        assertThat(Links.requireOwn(loop)).isEqualTo(loop);
        Links.requireOwner(real.resolve("new"), otherUid);
        assertThatThrownBy(() -> Links.requireOwner(link.resolve("new"), otherUid))
                .hasMessage(link + " is a symbolic link of another user");
    }
}
