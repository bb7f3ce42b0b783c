package io.aplomb.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.monitoring.probe.Probes;
import io.aplomb.testkit.ChildJvm;
import io.aplomb.testkit.SystemTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that MariaDB's driver is separate from the jar, as its license asks, and still found. */
@Timeout(300)
@RunsConcurrently
@SystemTest
class JarTest {
    private final Path jar = Launcher.built().resolveSibling("app/target/aplomb.jar");

    @Test
    void mariadbDriver_isNotMerged_andIsBesideTheJarUnmodified() throws Exception {
        try (JarFile file = new JarFile(jar.toFile())) {
            assertThat(file.stream().map(JarEntry::getName).filter(n -> n.contains("org/mariadb")))
                    .isEmpty();
        }
        assertThat(jar.resolveSibling("mariadb-java-client.jar"))
                .hasSameBinaryContentAs(origin(Class.forName("org.mariadb.jdbc.Driver")));
    }

    @Test
    void databaseMonitors_withOnlyTheJarOnTheClassPath_eachUseTheirOwnDriver() throws Exception {
        String classPath = jar + ":" + origin(Monitors.class);
        Process child =
                new ProcessBuilder(ChildJvm.command("-cp", classPath, Monitors.class.getName()))
                        .redirectErrorStream(true)
                        .start();

        assertThat(new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("Socket fail to connect", "Connection to 127.0.0.1:1 refused");
        assertThat(child.waitFor()).isZero();
    }

    private static Path origin(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    /** Prints what each driver says about a closed port. */
    static final class Monitors {
        private Monitors() {}

        public static void main(String[] arguments) throws Exception {
            for (String name : List.of("mysql.monitor", "postgresql.monitor")) {
                System.out.println(
                        Probes.of(name, List.of("--username=mon", "--port=1"))
                                .orElseThrow()
                                .check(List.of("127.0.0.1")));
            }
        }
    }
}
