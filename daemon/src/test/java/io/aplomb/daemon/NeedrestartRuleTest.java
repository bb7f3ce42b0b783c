package io.aplomb.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NeedrestartRuleTest {
    @TempDir private Path root;

    private Path install(String controlGroup) throws IOException {
        Path self = Files.createDirectories(root.resolve("proc/self"));
        Files.writeString(self.resolve("cgroup"), "0::" + controlGroup + "\n");
        NeedrestartRule.install(root);
        return root.resolve("etc/needrestart/conf.d/aplomb.conf");
    }

    @Test
    void install_outsideTheService_writesNothing() throws IOException {
        install("/user.slice/user-0.slice/session-1.scope");

        assertThat(root.resolve("etc")).doesNotExist();
    }

    @Test
    void install_again_keepsTheAdministratorsFile() throws IOException {
        Files.writeString(install("/system.slice/aplomb.service"), "# mine\n");

        assertThat(install("/system.slice/aplomb.service")).content().isEqualTo("# mine\n");
    }

    /** needrestart evaluates the file, and matches each unit against the keys of this table. */
    @Test
    @SystemTest
    void rule_inPerl_exemptsOnlyAplombsUnits() throws Exception {
        String script =
                """
                our %nrconf = (override_rc => {qr(^dbus) => 0});
                defined do(shift) or die $@;
                for my $unit (@ARGV) {
                    print "$unit " if grep { $unit =~ /$_/ && !$nrconf{override_rc}{$_} } keys %{$nrconf{override_rc}};
                }
                """;
        Process perl =
                new ProcessBuilder(
                                RequiredTool.path("perl").toString(),
                                "-e",
                                script,
                                install("/system.slice/aplomb.service").toString(),
                                "aplomb.service",
                                "aplomb-limits-web-1234.service",
                                "aplomb-other.service",
                                "dbus.service")
                        .redirectErrorStream(true)
                        .start();
        try (BufferedReader output = perl.inputReader()) {
            assertThat(output.readAllAsString())
                    .isEqualTo("aplomb.service aplomb-limits-web-1234.service dbus.service ");
        }
    }
}
