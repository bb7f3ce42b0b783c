package io.aplomb.system.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabProcess;
import io.aplomb.lab.machine.Signal;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.vip.Lan;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the ACME certificates of two balancers in a cluster against Pebble, the test CA. */
@RunsClusters
class SharedAcmeTest {

    private static final List<String> CERTIFICATES = List.of("http", "alpn");

    /**
     * The CA validates one domain of each certificate on each machine, whichever of them orders.
     */
    private static final String HOSTS =
            """
            192.168.1.11 one.http.test one.alpn.test
            192.168.1.12 two.http.test two.alpn.test
            """;

    private static final String BALANCER =
            """
            global
                httpclient.ssl.verify none
                stats socket /run/balancer.sock level admin
            acme http
                directory https://192.168.1.11:14000/dir
                account-key /var/lib/acme/http-account.key
            acme alpn
                directory https://192.168.1.11:14000/dir
                account-key /var/lib/acme/alpn-account.key
                challenge tls-alpn-01
            crt-store
                load crt /var/lib/acme/http.pem acme http domains one.http.test,two.http.test
                load crt /var/lib/acme/alpn.pem acme alpn domains one.alpn.test,two.alpn.test
            frontend web
                mode http
                timeout client 1m
                bind :80
                bind :443 ssl crt /var/lib/acme/http.pem crt /var/lib/acme/alpn.pem
            """;

    @TempDir private Path directory;

    @Test
    void balancers_bothDue_placeOneOrder_answerItsChallenges_andInstallTheResult()
            throws Exception {
        try (Lan lan = new Lan(directory, 2)) {
            ServiceMachine first = new ServiceMachine(lan, 1, directory);
            ServiceMachine second = new ServiceMachine(lan, 2, directory);
            List<ServiceMachine> both = List.of(first, second);
            for (ServiceMachine machine : both) {
                machine.run(
                        "install -d -o $(id -un aplomb 2>/dev/null || echo nobody) /var/lib/acme");
                machine.write("haproxy.cfg", BALANCER);
                machine.start();
            }
            // Outside a cluster an order needs no other machine. It fails, as there is no CA yet.
            for (ServiceMachine machine : both) {
                machine.awaitLog("no new certificate", CERTIFICATES.size());
            }
            form(lan, first, second);

            LabProcess authority = startAuthority(lan, first);
            authority.signal(Signal.STOP);
            for (ServiceMachine machine : both) {
                machine.run(
                        "echo 'acme renew /var/lib/acme/http.pem; acme renew /var/lib/acme/alpn.pem' | socat -t 60 - /run/balancer.sock");
            }
            authority.signal(Signal.CONT);

            for (String name : CERTIFICATES) {
                lan.await(
                        "both machines present the CA's certificate for " + name,
                        () ->
                                presented(first, name).contains("Pebble")
                                        && presented(second, name).contains("Pebble"));
                assertThat(presented(second, name)).isEqualTo(presented(first, name));
                assertKeyIsStoredEncrypted(first, second, name);
            }
            for (ServiceMachine machine : both) {
                lan.await(
                        "no order is pending",
                        () ->
                                machine.run("echo 'acme status' | socat -t 60 - /run/balancer.sock")
                                                .split("Scheduled", -1)
                                                .length
                                        == 3);
            }
            assertThat(authority.log().lines().filter(line -> line.contains("Added order")))
                    .hasSameSizeAs(CERTIFICATES);
        }
    }

    private static void form(Lan lan, ServiceMachine first, ServiceMachine second)
            throws Exception {
        String join =
                first.run("aplomb cluster init addr=192.168.1.11 --size 2")
                        .lines()
                        .filter(line -> line.contains("aplomb cluster join"))
                        .findFirst()
                        .orElseThrow();
        assertThat(join)
                .matches("  echo apl-\\S+ \\| aplomb cluster join 192.168.1.11 -p - --enable");
        second.run(join);
        lan.await(
                "both balancers are known to the cluster",
                () -> first.output("aplomb secret list | grep -c acme-state").equals("2\n"));
    }

    private LabProcess startAuthority(Lan lan, ServiceMachine machine) throws Exception {
        Path pem =
                ProjectDirectory.root()
                        .resolve("balancer/runtime/src/test/resources/tls/self-pkcs8.pem");
        Path settings =
                Files.writeString(
                        directory.resolve("pebble.json"),
                        """
                        {"pebble": {"listenAddress": ":14000", "certificate": "%s", "privateKey": "%s",
                          "httpPort": 80, "tlsPort": 443}}
                        """
                                .formatted(pem, pem));
        machine.run("printf '%s' >>/etc/hosts".formatted(HOSTS));
        LabProcess authority =
                lan.start(
                        1,
                        "pebble",
                        "env",
                        "PEBBLE_VA_NOSLEEP=1",
                        "PEBBLE_WFE_NONCEREJECT=0",
                        RequiredTool.path("pebble").toString(),
                        "-config",
                        settings.toString());
        lan.await("the CA listens", () -> !machine.output("ss -Hlnt sport = 14000").isEmpty());
        return authority;
    }

    /** Returns the issuer and the serial number of the certificate that a machine presents. */
    private static String presented(ServiceMachine machine, String name) throws IOException {
        return machine.output(
                "openssl s_client -connect 127.0.0.1:443 -servername one.%s.test </dev/null | openssl x509 -noout -issuer -serial"
                        .formatted(name));
    }

    private static void assertKeyIsStoredEncrypted(
            ServiceMachine first, ServiceMachine second, String name) throws IOException {
        String pem = first.run("cat /var/lib/acme/%s.pem".formatted(name));
        assertThat(second.run("cat /var/lib/acme/%s.pem".formatted(name))).isEqualTo(pem);
        String partOfKey =
                pem.lines()
                        .dropWhile(line -> !line.contains("PRIVATE KEY"))
                        .skip(1)
                        .findFirst()
                        .orElseThrow();
        assertThat(first.output("grep -rlF acme.one.%s.test /var/lib/aplomb".formatted(name)))
                .isNotEmpty();
        assertThat(first.output("grep -rlF '%s' /var/lib/aplomb".formatted(partOfKey))).isEmpty();
        assertThat(first.daemon().log()).doesNotContain(partOfKey);
    }
}
