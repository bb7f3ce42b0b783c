package io.aplomb.system.vip;

import static io.aplomb.system.vip.VirtualIp.ADDRESS;
import static io.aplomb.system.vip.VirtualIp.FAST;
import static io.aplomb.system.vip.VirtualIp.router;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabProcess;
import io.aplomb.lab.machine.Signal;
import io.aplomb.system.Launcher;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests {@code --watch-proxy}, which keeps the virtual IP on a machine whose proxy is serving. */
@Timeout(240)
@Execution(ExecutionMode.CONCURRENT)
@SystemTest
class VirtualIpProxyTest {

    @TempDir private Path directory;

    @Test
    void address_leavesAMachineWhoseProxyHangsOrIsGone() throws Exception {
        try (Lan lan = new Lan(directory, 2)) {
            Path socket = directory.resolve("proxy.sock");
            LabProcess proxy = proxy(lan, socket);
            lan.aplomb(1, router(150, FAST), "--watch-proxy", socket.toString());
            lan.aplomb(2, router(100, FAST));
            lan.awaitOnlyHolder(1, 2, ADDRESS);

            proxy.signal(Signal.STOP);
            lan.awaitOnlyHolder(2, 2, ADDRESS);
            proxy.signal(Signal.CONT);
            lan.awaitOnlyHolder(1, 2, ADDRESS);

            assertThat(lan.countLogLines(1, "the proxy at " + socket + " is down")).isPositive();
            proxy.signal(Signal.KILL);
            lan.awaitOnlyHolder(2, 2, ADDRESS);
        }
    }

    private LabProcess proxy(Lan lan, Path socket) throws Exception {
        Path configuration =
                Files.writeString(
                        directory.resolve("haproxy.cfg"),
                        """
                        global
                            stats socket %s
                        defaults
                            mode http
                            timeout connect 1s
                            timeout client 1s
                            timeout server 1s
                        frontend web
                            bind :8080
                            http-request return status 200
                        """
                                .formatted(socket));
        return lan.start(
                1,
                "proxy",
                Launcher.built().toString(),
                "proxy",
                "-db",
                "-f",
                configuration.toString());
    }
}
