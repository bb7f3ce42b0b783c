package io.aplomb.doctor.gather;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.net.InternalPort;
import io.aplomb.doctor.check.PacketPath;
import io.aplomb.doctor.facts.Firewall;
import io.aplomb.doctor.facts.RequiredPort;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests rulesets as nft 1.0.6 prints them, and which packets they block. */
final class FirewallReaderTest {
    private static final String HEAD =
            """
            {"nftables":[{"metainfo":{"version":"1.0.6","json_schema_version":1}},
            {"table":{"family":"inet","name":"filter","handle":1}},
            {"chain":{"family":"inet","table":"filter","name":"input","handle":1,"type":"filter",
              "hook":"input","prio":0,"policy":"drop"}},
            {"chain":{"family":"inet","table":"filter","name":"public","handle":2}}
            """;

    private static Firewall firewall(String... expressions) {
        StringBuilder rules = new StringBuilder(HEAD);
        for (String each : expressions) {
            rules.append(
                    """
                    ,{"rule":{"family":"inet","table":"filter","chain":"input","handle":7,
                      "comment":"aplomb tcp 80","expr":[%s]}}
                    """
                            .formatted(each));
        }
        return new Firewall("nftables", FirewallReader.read(rules.append("]}").toString()));
    }

    private static boolean isClosed(Firewall firewall, String protocol, int port) {
        return !PacketPath.blockingChains(firewall, new RequiredPort(protocol, port, "somebody"))
                .isEmpty();
    }

    @Test
    void policyDrop_keepsOutWhatNoRuleAccepts() {
        Firewall firewall =
                firewall(
                        """
                        {"match":{"op":"==","left":{"payload":{"protocol":"tcp","field":"dport"}},
                          "right":{"set":[22,{"range":[80,90]}]}}},{"accept":null}
                        """);
        assertThat(isClosed(firewall, "tcp", 22)).isFalse();
        assertThat(isClosed(firewall, "tcp", 85)).isFalse();
        assertThat(isClosed(firewall, "tcp", 91)).isTrue();
        assertThat(isClosed(firewall, "udp", 85)).isTrue();
        assertThat(isClosed(firewall, "vrrp", 0)).isTrue();
    }

    @Test
    void temporaryTableOfTheDaemon_isNoFirewall() {
        assertThat(FirewallReader.read(HEAD + "]}")).isNotEmpty();
        assertThat(FirewallReader.read(HEAD.replace("filter", "aplomb-volumes") + "]}")).isEmpty();
    }

    @Test
    void ruleForProtocol_opensOnlyThatProtocol() {
        Firewall firewall =
                firewall(
                        """
                        {"match":{"op":"==","left":{"meta":{"key":"l4proto"}},"right":112}},
                        {"counter":{"packets":0,"bytes":0}},{"accept":null}
                        """);
        assertThat(isClosed(firewall, "vrrp", 0)).isFalse();
        assertThat(isClosed(firewall, "tcp", 80)).isTrue();
    }

    @Test
    void ruleForEstablishedOrLoopback_opensNothingForOthers() {
        Firewall firewall =
                firewall(
                        """
                        {"match":{"op":"in","left":{"ct":{"key":"state"}},
                          "right":["established","related"]}},{"accept":null}
                        """,
                        """
                        {"match":{"op":"==","left":{"meta":{"key":"iifname"}},"right":"lo"}},
                        {"accept":null}
                        """,
                        """
                        {"vmap":{"key":{"ct":{"key":"state"}},"data":{"set":[
                          ["established",{"accept":null}],["invalid",{"drop":null}]]}}}
                        """);
        assertThat(isClosed(firewall, "tcp", 80)).isTrue();
    }

    @Test
    void ruleForSomeSenders_isNotReportedAsClosed() {
        Firewall firewall =
                firewall(
                        """
                        {"match":{"op":"==","left":{"payload":{"protocol":"ip","field":"saddr"}},
                          "right":{"prefix":{"addr":"10.0.0.0","len":8}}}},{"accept":null}
                        """);
        assertThat(isClosed(firewall, "tcp", 80)).isFalse();
    }

    @Test
    void jump_isFollowed() {
        String jump =
                """
                {"match":{"op":"==","left":{"meta":{"key":"iifname"}},"right":"eth0"}},
                {"jump":{"target":"public"}}
                """;
        assertThat(isClosed(firewall(jump), "tcp", 80)).isTrue();
        String text =
                HEAD
                        + """
                        ,{"rule":{"family":"inet","table":"filter","chain":"input","handle":8,"expr":[%s]}}
                        ,{"rule":{"family":"inet","table":"filter","chain":"public","handle":9,"expr":[
                          {"match":{"op":"==","left":{"payload":{"protocol":"tcp","field":"dport"}},
                            "right":80}},{"accept":null}]}}]}
                        """
                                .formatted(jump);
        Firewall open = new Firewall("nftables", FirewallReader.read(text));
        assertThat(isClosed(open, "tcp", 80)).isFalse();
        assertThat(isClosed(open, "tcp", 81)).isTrue();
    }

    @Test
    void rules_areKnownByHandleAndComment() {
        Firewall.Rule rule = firewall("{\"accept\":null}").chains().getFirst().rules().getFirst();
        assertThat(rule.handle()).isEqualTo(7);
        assertThat(rule.comment()).isEqualTo("aplomb tcp 80");
    }

    /** The files have the input chains of ufw 0.36 and firewalld 1.3, with only ssh allowed. */
    @Test
    void rulesOfUfwAndFirewalld_closeAllButTheAllowedPort() throws IOException {
        for (String manager : List.of("ufw", "firewalld")) {
            try (InputStream in = getClass().getResourceAsStream(manager + ".json")) {
                String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                Firewall firewall = new Firewall(manager, FirewallReader.read(text));

                assertThat(isClosed(firewall, "tcp", 22)).as(manager).isFalse();
                assertThat(isClosed(firewall, "tcp", 2224)).as(manager).isTrue();
                assertThat(isClosed(firewall, "udp", 5407)).as(manager).isTrue();
            }
        }
    }

    @Test
    void otherText_givesNoChains() {
        assertThat(FirewallReader.read("Operation not permitted")).isEmpty();
        assertThat(FirewallReader.read("[]")).isEmpty();
    }

    @Test
    void ruleForOneMachine_doesNotAdmitItsSuccessor() {
        Firewall firewall =
                new Firewall(
                        "nftables",
                        FirewallReader.read(
"""
{"nftables": [{"chain": {"family": "inet", "table": "t", "name": "in", "hook": "input", "policy": "drop"}},
 {"rule": {"family": "inet", "table": "t", "chain": "in", "expr": [
  {"match": {"op": "==", "left": {"payload": {"protocol": "ip", "field": "saddr"}}, "right": "192.0.2.11"}}, {"accept": null}]}}]}
"""));
        InternalPort port = InternalPort.tcp(2224).admitting(List.of("192.0.2.11"));
        assertThat(PacketPath.blockingChains(firewall, new RequiredPort(port, ""))).isEmpty();
        assertThat(
                        PacketPath.blockingChains(
                                firewall,
                                new RequiredPort(port.admitting(List.of("192.0.2.12")), "")))
                .hasSize(1);
    }
}
