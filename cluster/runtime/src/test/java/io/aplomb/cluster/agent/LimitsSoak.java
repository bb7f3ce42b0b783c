package io.aplomb.cluster.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Guest;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests limits and the exhaustion of memory, in a guest with systemd and cgroup version 2. */
@SystemTest
@Timeout(900)
class LimitsSoak {
    /** Starts systemd with one service, as the first process of a PID namespace. */
    private static final String BOOT =
            """
            mount -t cgroup2 cgroup2 /sys/fs/cgroup
            mkdir -p /run/systemd/system
            printf '[Unit]\\nDefaultDependencies=no\\n[Service]\\nExecStart=touch /run/booted\\nRemainAfterExit=yes\\n' >/run/systemd/system/a.service
            container=guest SYSTEMD_GENERATOR_PATH=/run/none unshare --pid --fork --mount-proc /lib/systemd/systemd --unit=a.service >/dev/null 2>&1 &
            echo $! >/run/unshare.pid
            timeout 60 sh -c 'until [ -e /run/booted ]; do sleep 0.1; done'
            """;

    @TempDir private Path directory;

    @Test
    void program_isHeldToItsLimits_andIsConfinedLikeAnyOther() throws Exception {
        try (Guest guest = boot()) {
            assertThat(drive(guest, "limits"))
                    .contains(
                            "within: succeeded",
                            "beyond: exited with status 137",
                            "bind: Operation not permitted",
                            "busy: succeeded",
                            "fenced: true",
                            "units: succeeded");
            assertThat(guest.kernelLog()).contains("Memory cgroup out of memory: Killed process");
        }
    }

    @Test
    void programWithoutLimits_isKilledBeforeALargerOne() throws Exception {
        try (Guest guest = boot()) {
            assertThat(drive(guest, "exhaustion"))
                    .contains("unlimited: exited with status 137", "larger process alive: true");
            assertThat(guest.kernelLog()).contains("] Out of memory: Killed process");
        }
    }

    private Guest boot() throws Exception {
        return Guest.boot(directory, List.of(), List.of());
    }

    private static String drive(Guest guest, String scenario) throws Exception {
        guest.run(BOOT);
        return guest.run(
                """
                nsenter -t $(pgrep -P $(cat /run/unshare.pid)) -p -m -r -w '%s/bin/java' -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \\
                  -XX:-UsePerfData -Xmx32m --enable-native-access=ALL-UNNAMED -cp '%s' %s /run/state %s
                """
                        .formatted(
                                System.getProperty("java.home"),
                                Guest.classPath(),
                                LimitsDriver.class.getName(),
                                scenario));
    }
}
