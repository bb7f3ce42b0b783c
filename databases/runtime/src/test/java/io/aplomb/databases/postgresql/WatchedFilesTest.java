package io.aplomb.databases.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.server.Account;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.testkit.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchedFilesTest {
    @Test
    void read_afterAChangeThatKeepsTheSizeAndTheTime_returnsTheNewText(@TempDir Path directory)
            throws Exception {
        WatchedFiles files = new WatchedFiles(new Account("own", SystemAccount.current()));
        Path file = Files.writeString(directory.resolve("pg_hba.conf"), "one");
        FileTime modified = Files.getLastModifiedTime(file);
        Polling.await(
                "the text is kept",
                () -> {
                    String first = files.read(file);
                    return files.read(file) == first;
                },
                () -> "it is read each time");

        Files.setLastModifiedTime(Files.writeString(file, "two"), modified);
        assertThat(files.read(file)).isEqualTo("two");

        Files.delete(file);
        assertThat(files.read(file)).isEmpty();
    }
}
