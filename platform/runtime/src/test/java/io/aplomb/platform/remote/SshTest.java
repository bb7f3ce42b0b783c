package io.aplomb.platform.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.net.IpAddress;
import io.aplomb.testkit.Executables;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    void connections_areShared_unlessTheUserHasConfiguredThat(@TempDir Path directory)
            throws Exception {
        String ssh =
                """
                #!/bin/sh
                [ "$1" = -G ] || { printf %s "$*"; exit; }
                echo "hostname $2"
                [ "$2" != 192.0.2.3 ] || echo 'controlpath /own'
                """;
        Executables.make(Files.writeString(directory.resolve("ssh"), ssh));
        List<String> sockets = new ArrayList<>();
        for (String address : List.of("192.0.2.1", "192.0.2.1", "192.0.2.2", "192.0.2.3")) {
            String arguments =
                    Ssh.to(
                                    "n",
                                    Objects.requireNonNull(IpAddress.parse(address)),
                                    Map.of("PATH", directory.toString()))
                            .output(List.of("true"), Ssh.Input.NONE);
            sockets.add(arguments.replaceAll("(?s).*ControlPath=(\\S+).*|.+", "$1"));
        }

        assertThat(sockets.get(0)).startsWith("/tmp/").isEqualTo(sockets.get(1));
        assertThat(sockets.get(2)).startsWith("/tmp/").isNotEqualTo(sockets.get(0));
        assertThat(sockets.get(3)).isEmpty();
    }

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
