package io.aplomb.balancer.observability.log;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SystemTest
class RingFileTest {
    private static final int NOBODY = 65_534;

    @Test
    void create_inTheDirectoryOfAnotherAccount_actsAsThatAccount(@TempDir Path directory)
            throws IOException {
        RequiredPrivileges.root();
        Files.setAttribute(directory, "unix:uid", NOBODY);
        Path path = Files.writeString(directory.resolve("ring"), "old");

        RingFile ring = requireNonNull(RingFile.create(path.toString(), 100));
        ring.append(new byte[] {'a'});
        ring.close();

        assertThat(Files.getAttribute(path, "unix:uid")).isEqualTo(NOBODY);
        assertThat(path).content().isEqualTo("a\n\0");
        assertThat(directory.resolve("ring.bak")).hasContent("old");
    }
}
