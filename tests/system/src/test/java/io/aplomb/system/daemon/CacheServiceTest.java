package io.aplomb.system.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabProcess;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.system.vip.Lan;
import io.aplomb.testkit.SmallNameServer;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests caches in the confined data planes of {@code aplomb daemon}. */
@SystemTest
@RunsConcurrently
class CacheServiceTest {
    /** The origin gives every response another body, so equal bodies are copies of one. */
    private static final String BALANCER =
            """
            defaults
                mode http
                timeout connect 5m
                timeout client 5m
                timeout server 5m
            cache pages
                file /var/cache/site/pages 16
                max-age 3600
            cache program
                total-max-size 4
                vcl /etc/aplomb/site.vcl
            listen site
                bind :8000
                http-request cache-use pages
                http-response cache-store pages
                server origin 127.0.0.1:8080
            listen vcl
                bind :8001
                http-request cache-use program
                server origin 127.0.0.1:8080
            listen origin
                bind :8080
                http-request tarpit if { req.hdr(hang) -m found }
                http-request return content-type text/plain lf-string %[uuid] hdr cache-control max-age=3600 hdr xkey %[path,regsub(/,tag-)]
            """;

    private static final String PROGRAM =
            """
            vcl 4.1;
            backend default none;
            sub vcl_recv {
                if (req.method == "PURGE") { return (purge); }
            }
            """;

    private static final String NOT_CACHED = "";

    @TempDir Path directory;

    @Test
    void cluster_copiesHotObjects_andInvalidatesOnABalancerThatWasAway() throws Exception {
        try (Lan lan = new Lan(directory, 2)) {
            ServiceMachine active = balancer(lan, 1);
            // The wait takes 30 s, so it runs beside the other steps.
            LabProcess waiter = waitForHangingFetch(lan, active);
            ServiceMachine standby = balancer(lan, 2);
            active.run(
                    "aplomb cluster setup site m1 addr=192.168.1.11 m2 addr=192.168.1.12 --start");

            assertThat(active.output("curl -si -H \"xkey: $(seq -s , 9000)\" 127.0.0.1:8000/"))
                    .startsWith("HTTP/1.1 4");
            lan.await(
                    "the log names the field and the setting",
                    () ->
                            active.output("aplomb logs")
                                    .contains(
                                            "longest line is the field xkey; raise tune.bufsize"));

            String hot = get(active, "8000/hot");
            assertThat(get(active, "8000/hot")).isEqualTo(hot);
            lan.await("the standby has the hot page", () -> cached(standby, "hot").equals(hot));
            standby.run("aplomb cache ban 'req.url ~ ^/hot'");
            lan.await("the ban applies", () -> cached(active, "hot").equals(NOT_CACHED));

            String old = get(standby, "8001/page");
            active.run("curl -sf -X PURGE -H 'Host: site' 127.0.0.1:8001/page");
            lan.await("VCL's purge applies", () -> !get(standby, "8001/page").equals(old));

            String kept = get(standby, "8000/kept");
            get(standby, "8000/purged");
            assertThat(standby.run("aplomb cache list")).contains("/kept", "/purged");
            standby.daemon().kill();
            standby.run("kill -9 $(pgrep -x haproxy)");
            active.run("aplomb cache purge --tag tag-purged");
            standby.start();
            lan.await("the purge applies", () -> cached(standby, "purged").equals(NOT_CACHED));
            assertThat(cached(standby, "kept")).isEqualTo(kept);

            lan.awaitExit(waiter, 0);
            assertThat(active.run("aplomb cache stat")).containsPattern("pages.wait_timeouts +1 ");
        }
    }

    @Test
    void backendName_absentAtFirst_thenSeveralAddresses_thenAnother_isFollowed() throws Exception {
        try (Lan lan = new Lan(directory, 1);
                SmallNameServer names = SmallNameServer.on(lan.datagramSocket(1, 53))) {
            ServiceMachine machine = new ServiceMachine(lan, 1, directory);
            machine.run("rm -f /etc/resolv.conf; echo nameserver 127.0.0.1 > /etc/resolv.conf");
            machine.write(
                    "haproxy.cfg",
                    BALANCER.substring(0, BALANCER.indexOf("cache "))
                            + "listen origin\n bind :8080\n http-request return content-type text/plain lf-string %[dst]\n");
            machine.write(
                    "default.vcl",
                    "vcl 4.1; backend b { .host = \"origin.test\"; .port = \"8080\"; } sub vcl_recv { return (pass); }");
            machine.start();
            assertThat(machine.output("curl -si 127.0.0.1:6081/")).startsWith("HTTP/1.1 503");

            names.host("origin.test", "127.0.0.2", "127.0.0.3");
            lan.await(
                    "both addresses are used",
                    () -> origins(machine).equals(Set.of("127.0.0.2", "127.0.0.3")));

            names.host("origin.test", "127.0.0.4");
            lan.await(
                    "only the new address is used",
                    () -> origins(machine).equals(Set.of("127.0.0.4")));
        }
    }

    /** Starts a fetch that is never answered, and returns a second client of the same URL. */
    private static LabProcess waitForHangingFetch(Lan lan, ServiceMachine first) throws Exception {
        lan.start(1, "hanging", "curl", "-s", "-H", "Hang: yes", "127.0.0.1:8000/slow");
        lan.await(
                "the fetch begins",
                () -> !first.output("ss -Htn state established 'dport = 8080'").isBlank());
        return lan.start(1, "waiter", "curl", "-sf", "127.0.0.1:8000/slow");
    }

    private static Set<String> origins(ServiceMachine machine) throws IOException {
        return machine.output("curl -s -w '\\n' '127.0.0.1:6081/[1-16]'")
                .lines()
                .collect(Collectors.toSet());
    }

    private ServiceMachine balancer(Lan lan, int number) throws Exception {
        ServiceMachine machine = new ServiceMachine(lan, number, directory);
        machine.write("token", "shared by the test's machines\n");
        machine.write("site.vcl", PROGRAM);
        machine.write("haproxy.cfg", BALANCER);
        machine.run(
                "chmod 600 /etc/aplomb/token; install -d -o $(id -u aplomb 2>/dev/null || id -u nobody) /var/cache/site");
        machine.start();
        return machine;
    }

    private static String get(ServiceMachine machine, String portAndPath) throws IOException {
        return machine.run("curl -sf -H 'Host: site' 127.0.0.1:" + portAndPath);
    }

    private static String cached(ServiceMachine machine, String page) throws IOException {
        return machine.output(
                "curl -sf -H 'Host: site' -H 'Cache-Control: only-if-cached' 127.0.0.1:8000/"
                        + page);
    }
}
