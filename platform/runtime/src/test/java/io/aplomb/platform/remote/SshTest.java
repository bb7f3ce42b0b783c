package io.aplomb.platform.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Executables;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SshTest {
    private static final String SSH =
            """
            #!/bin/sh
            while [ "$1" != -- ]; do shift; done
            printf 'Welcome\\nHave a nice day! '
            exec sh -c "$3"
            """;

    @Test
    void output_ofAnAccountThatPrintsAGreeting_hasOnlyThatOfTheCommand(@TempDir Path directory)
            throws Exception {
        Executables.make(Files.writeString(directory.resolve("ssh"), SSH));
        Executables.make(Files.writeString(directory.resolve("id"), "#!/bin/sh\necho 0"));
        Ssh ssh = new Ssh("n1", "n1", Map.of("PATH", directory + ":" + System.getenv("PATH")));
        ByteArrayOutputStream downloaded = new ByteArrayOutputStream();

        ssh.download(List.of("echo", "dump"), downloaded);

        assertThat(downloaded).hasToString("dump\n");
        assertThat(ssh.output(List.of("echo", "token"), Ssh.Input.NONE)).isEqualTo("token\n");
    }
}
