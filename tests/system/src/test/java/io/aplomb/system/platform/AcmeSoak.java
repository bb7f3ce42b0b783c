package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.RunsClusters;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.RequiredTool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Gets and renews a platform's certificate from Pebble, the test CA, also after a failover. */
@RunsClusters
@Timeout(1200)
class AcmeSoak {
    private static final String CLIENT = "aplomb lab exec client ";
    private static final String ADDRESS = "192.0.2.100";
    private static final List<String> BALANCERS = List.of("192.0.2.11", "192.0.2.12");

    /** The authority runs on the lab's client, so it can start only once there is a platform. */
    private static final String FILE =
            """
            name: portal
            machines: {node1: 192.0.2.11, node2: 192.0.2.12, node3: 192.0.2.13}
            witness: node3
            entry: {external: true}
            applications:
              web: {on: [node1, node2], command: python3 -m http.server $PORT --directory /usr/share}
            """;

    private static final String ENTRY =
            "address: 192.0.2.100, tls: {acme: admin@portal.test, domains: [www.portal.test],"
                    + " directory: \"https://192.0.2.1:14000/dir\", ca-file: /etc/authority.pem}";

    /** A certificate lasts a minute, and is renewed after 40 s. */
    private static final String PEBBLE =
            """
            {"pebble": {"listenAddress": ":14000", "managementListenAddress": ":15000", "httpPort": 80, "tlsPort": 443,
              "certificate": "authority.pem", "privateKey": "authority.key", "certificateValidityPeriod": 60}}
            """;

    private static final String START_PEBBLE =
            """
            cd "${0%/*}"
            echo 192.0.2.100 www.portal.test >>/etc/hosts
            PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 PEBBLE_AUTHZREUSE=0 setsid pebble -config pebble.json >pebble.log 2>&1 </dev/null &
            curl -sSf --retry 20 --retry-connrefused --retry-delay 1 --cacert authority.pem https://192.0.2.1:15000/roots/0 >root.pem
            """;

    @TempDir private Path directory;

    @Test
    void certificate_isOrderedOnceSharedAndRenewed_alsoAfterAFailover() throws Exception {
        var _ = RequiredTool.path("pebble");
        PlatformLab lab = new PlatformLab(directory);
        try {
            Files.writeString(directory.resolve("platform.yaml"), FILE);
            lab.must("aplomb lab up platform.yaml --name trial");
            lab.must(CLIENT + "curl -sf http://192.0.2.12/.aplomb-health");
            startAuthority(lab);
            Files.writeString(
                    directory.resolve("platform.yaml"), FILE.replace("external: true", ENTRY));
            assertThat(lab.must("aplomb apply --lab=trial"))
                    .contains("web is at https://www.portal.test/");

            String first = awaitOtherThan(lab, "");
            awaitOnBothBalancers(lab);
            String second = awaitOtherThan(lab, first);
            awaitOnBothBalancers(lab);
            assertThat(lab.must("grep -c 'Issued certificate' pebble.log")).isEqualTo("2\n");

            boolean onFirst = lab.must("aplomb lab exec node1 ip -o address").contains(ADDRESS);
            lab.must("aplomb lab kill " + (onFirst ? "node1" : "node2"));
            assertThat(awaitOtherThan(lab, "")).isEqualTo(second);
            awaitOtherThan(lab, second);
        } finally {
            lab.run("cat pebble.log");
            lab.printLogsAndRemove();
        }
    }

    private void startAuthority(PlatformLab lab) throws Exception {
        Files.writeString(directory.resolve("pebble.json"), PEBBLE);
        Files.writeString(directory.resolve("start-pebble"), START_PEBBLE);
        lab.must(
                "openssl req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=pebble -addext subjectAltName=IP:192.0.2.1"
                        + " -keyout authority.key -out authority.pem");
        for (String machine : List.of("node1", "node2")) {
            lab.must(
                    "aplomb lab exec %s install -m 644 $PWD/authority.pem /etc".formatted(machine));
        }
        lab.must(CLIENT + "sh $PWD/start-pebble");
    }

    /** Returns the serial number of the valid certificate with which a page is served, or "". */
    private static String serial(PlatformLab lab, String address) throws Exception {
        PlatformLab.Outcome outcome =
                lab.run(
                        CLIENT
                                + "curl -sSf -m 3 -o /dev/null -w '%%{certs}' --cacert $PWD/root.pem --resolve www.portal.test:443:%s https://www.portal.test/ >chain && grep -m 1 ^Serial chain"
                                        .formatted(address));
        return outcome.exitCode() == 0 ? outcome.output() : "";
    }

    private static String awaitOtherThan(PlatformLab lab, String known) throws Exception {
        Polling.await(
                "another valid certificate",
                () -> {
                    String serial = serial(lab, ADDRESS);
                    assertThat(serial.isEmpty() && !known.isEmpty())
                            .as("an interruption")
                            .isFalse();
                    return !serial.equals(known);
                },
                () -> known);
        return serial(lab, ADDRESS);
    }

    private static void awaitOnBothBalancers(PlatformLab lab) throws Exception {
        for (String balancer : BALANCERS) {
            Polling.await(
                    "the certificate on " + balancer,
                    () -> serial(lab, balancer).equals(serial(lab, ADDRESS)),
                    () -> "");
        }
    }
}
