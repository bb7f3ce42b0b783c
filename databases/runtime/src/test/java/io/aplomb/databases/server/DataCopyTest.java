package io.aplomb.databases.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.host.process.SystemPrograms;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SystemTest
class DataCopyTest {
    @Test
    void copy_withoutRoom_isNotBegun(@TempDir Path disk) throws Exception {
        RequiredPrivileges.root();
        SystemPrograms.run(
                "mount", "-t", "tmpfs", "-o", "size=8m,mode=755", "tmpfs", disk.toString());
        try {
            Account account = Account.of("nobody");
            Path data = disk.resolve("data");
            account.createDirectory(data);
            account.write(data.resolve("table"), "rows");
            DataCopy copy = new DataCopy(account, data);
            Path directory = copy.create(_ -> {});
            assertThat(directory.resolve("table")).hasContent("rows");

            account.run("fallocate", "-l", "5M", data.resolve("table").toString());

            assertThatThrownBy(() -> copy.create(_ -> {}))
                    .hasMessageEndingWith("3 MiB free, and the copy needs 5 MiB");
            assertThat(directory).doesNotExist();
        } finally {
            SystemPrograms.run("umount", disk.toString());
        }
    }
}
