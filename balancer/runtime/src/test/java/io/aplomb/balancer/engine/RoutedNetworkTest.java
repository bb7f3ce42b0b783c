package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.SystemTest;
import io.aplomb.testkit.Wire;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a balancer and a server in two network namespaces, where the server routes to clients
 * through the balancer.
 */
@SystemTest
class RoutedNetworkTest {
    private static final String GET =
            "PROXY TCP4 198.51.100.7 192.0.2.1 4321 80\r\nGET / HTTP/1.1\r\nhost: a\r\n\r\n";

    private final String balancer = "aplomb-balancer-" + ProcessHandle.current().pid();
    private final String server = "aplomb-server-" + ProcessHandle.current().pid();
    private final int port = Ports.free();
    @TempDir private Path directory;

    @BeforeAll
    static void needsRoot() {
        RequiredPrivileges.root();
        RequiredTool.path("ip");
        RequiredTool.path("nft");
    }

    @BeforeEach
    void makeNetwork() throws Exception {
        run(
                "sh",
                "-ec",
                """
                ip netns add $0
                ip netns add $1
                ip -n $0 link add name eth0 type veth peer name eth0 netns $1
                ip -n $0 address add 192.0.2.1/24 dev eth0
                ip -n $1 address add 192.0.2.2/24 dev eth0
                ip -n $0 link set lo up
                ip -n $0 link set eth0 up
                ip -n $1 link set eth0 up
                ip -n $1 route add default via 192.0.2.1
                """,
                balancer,
                server);
    }

    @AfterEach
    void removeNetwork() throws Exception {
        run("sh", "-c", "ip netns delete $0; ip netns delete $1", balancer, server);
    }

    @Test
    void usesrc_onlyWithTheDocumentedSetup_getsResponses() throws Exception {
        Process probe =
                new ProcessBuilder(
                                RequiredTool.path("nft").toString(),
                                "--check",
                                "table ip probe { chain c { socket transparent 1; }; }")
                        .start();
        assumeTrue(probe.waitFor() == 0, "this kernel has no nft_socket");
        String page = Files.readString(ProjectDirectory.root().resolve("docs/guides/sockets.md"));
        int recipe = page.indexOf("nft add table");
        String source = "source 0.0.0.0 usesrc clientip\n";
        try (var running =
                ServerUnderTest.start(configuration() + source + "timeout connect 100ms\n")) {
            assertThat(request()).startsWith("HTTP/1.1 503");

            run(
                    RequiredTool.path("ip").toString(),
                    "netns",
                    "exec",
                    balancer,
                    "sh",
                    "-ec",
                    page.substring(recipe, page.indexOf("```", recipe)));
            running.reload(configuration() + source);

            assertThat(request()).contains("x-peer: 198.51.100.7");
        }
    }

    /** With {@code noreuseport}, the address could not be bound again. */
    @Test
    void upgrade_listenersOfOneAddressInTwoNamespaces_eachKeepsItsSocket() throws Exception {
        try (var old = ServerUnderTest.start(configuration());
                var _ = ServerUnderTest.takingOver(directory.resolve("s"), configuration())) {
            old.server().stop();
            old.server().awaitEnd();

            assertThat(request()).contains("x-peer: 192.0.2.1");
        }
    }

    private String configuration() {
        return ServerUnderTest.global(
                        "nbthread 1\nnoreuseport\nstats socket "
                                + directory.resolve("s")
                                + " expose-fd listeners")
                + """
                frontend other
                    bind :80 namespace %1$s
                frontend origin
                    bind :80 namespace %2$s
                    http-request return hdr x-peer %%[src]
                listen f
                    bind 127.0.0.1:%3$d accept-proxy
                    retries 0
                    timeout connect 30s
                    server s 192.0.2.2:80 namespace %1$s
                """
                        .formatted(balancer, server, port);
    }

    private String request() {
        try (Wire client = ScriptedClient.connect(port)) {
            return client.send(GET).readHead();
        }
    }

    private static void run(String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
