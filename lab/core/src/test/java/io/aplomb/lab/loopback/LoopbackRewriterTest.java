package io.aplomb.lab.loopback;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.net.IpNetwork;
import io.aplomb.lab.topology.Topologies;
import io.aplomb.lab.topology.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class LoopbackRewriterTest {
    private static final Path ROOT = Path.of("/lab/rp1/root");

    /** Returns the rewriter for rp1 of TP5, whose address is 10.5.1.111. */
    private static String text(String written, int lowestPort) throws IOException {
        Topology topology = Topologies.load("tp5");
        IpNetwork lan = Objects.requireNonNull(topology.networks().get("lan"));
        return new LoopbackRewriter(
                        new LoopbackMap(Map.of(lan, 20), lowestPort),
                        topology,
                        topology.machines().get(3),
                        ROOT)
                .rewrite(written);
    }

    @Test
    void addressesAndNames_keepTheirLastTwoBytes() throws IOException {
        assertThat(text("server web1 web1.tp5.b2:80 check", 1))
                .isEqualTo("server web1 127.20.1.11:80 check");
        assertThat(text("10.5.1.110/24, 10.5.1.12", 1)).isEqualTo("127.20.1.110/24, 127.20.1.12");
        assertThat(text("jdbc:postgresql://10.5.1.110/postgres", 1))
                .isEqualTo("jdbc:postgresql://127.20.1.110/postgres");
        assertThat(text("server web1 http://web1/ http://web12/", 1))
                .isEqualTo("server web1 http://127.20.1.11/ http://web12/");
        assertThat(text("the version 110.5.1.12, 10.5.1.123.4 and 8.8.8.8:53", 1024))
                .isEqualTo("the version 110.5.1.12, 10.5.1.123.4 and 8.8.8.8:53");
    }

    @Test
    void wildcardAddresses_becomeTheMachinesOwn() throws IOException {
        assertThat(text("    bind :80\n    bind *:443 ssl\n", 1))
                .isEqualTo("    bind 127.20.1.111:80\n    bind 127.20.1.111:443 ssl\n");
        assertThat(text("demo-server x 0.0.0.0:80; curl localhost:80 127.0.0.1:80", 1))
                .isEqualTo("demo-server x 127.20.1.111:80; curl 127.20.1.111:80 127.20.1.111:80");
        assertThat(text("listen 80; listen 443 ssl;\nlisten 8080\n", 1))
                .isEqualTo("listen 127.20.1.111:80; listen 127.20.1.111:443 ssl;\nlisten 8080\n");
        assertThat(text("at 12:30:45, ${name:5} and Host: localhost", 1))
                .isEqualTo("at 12:30:45, ${name:5} and Host: localhost");
    }

    @Test
    void privilegedPorts_areShifted() throws IOException {
        assertThat(
                        text(
                                "bind :80; http://app_nulle.tp5.b2/x https://10.5.1.11"
                                        + " 10.5.1.11:8080",
                                1024))
                .isEqualTo(
                        "bind 127.20.1.111:10080; http://127.20.1.110:10080/x"
                                + " https://127.20.1.11:10443 127.20.1.11:8080");
    }

    @Test
    void privateFiles_moveIntoTheMachinesDirectory() throws IOException {
        assertThat(text("proxy -f /etc/nginx/nginx.conf -p /run/nginx.pid >/srv/page", 1))
                .isEqualTo(
                        ("proxy -f %1$s/etc/nginx/nginx.conf -p %1$s/run/nginx.pid"
                                        + " >%1$s/srv/page")
                                .formatted(ROOT));
        assertThat(text("/etc/ssl/certs /usr/bin/env /etc/nginxd $HOME/var/x", 1))
                .isEqualTo("/etc/ssl/certs /usr/bin/env /etc/nginxd $HOME/var/x");
    }

    @Test
    void rewriting_isIdempotent() throws IOException {
        String once = text("bind :80 /run/x http://10.5.1.11/ /etc/nginx", 1024);
        assertThat(text(once, 1024)).isEqualTo(once);
    }
}
