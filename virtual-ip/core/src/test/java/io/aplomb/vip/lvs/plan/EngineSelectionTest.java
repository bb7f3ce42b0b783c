package io.aplomb.vip.lvs.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.vip.lvs.VirtualServerBuilder;
import io.aplomb.vip.lvs.plan.EngineSelection.Fallback;
import io.aplomb.vip.model.VirtualServer;
import io.aplomb.vip.model.VirtualServer.Forwarding;
import io.aplomb.vip.model.VirtualServer.Protocol;
import io.aplomb.vip.model.VirtualServer.Scheduler;
import io.aplomb.vip.model.VirtualServer.Service;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class EngineSelectionTest {
    private static final Set<Engine> NFTABLES = EnumSet.of(Engine.NFTABLES);
    private static final Set<Engine> BOTH = EnumSet.allOf(Engine.class);

    @ParameterizedTest
    @EnumSource(Scheduler.class)
    void ipvs_honoursEverySchedulerAndKind(Scheduler scheduler) {
        for (Forwarding forwarding : Forwarding.values()) {
            VirtualServer server =
                    new VirtualServerBuilder()
                            .scheduler(scheduler)
                            .forwarding(forwarding)
                            .limit(10)
                            .persistence(32)
                            .build();
            assertThat(EngineSelection.of(server, BOTH, Fallback.REFUSE))
                    .isEqualTo(new EngineSelection.Kernel(Engine.IPVS));
        }
    }

    /** An empty reason means that nftables supports the combination. */
    @ParameterizedTest
    @CsvSource({
        "RR,,",
        "WRR,,",
        "SH,,",
        "DH,,",
        "LC,lb_algo lc,",
        "WLC,lb_algo wlc,",
        "LBLC,lb_algo lblc,",
        "LBLCR,lb_algo lblcr,",
        "SED,lb_algo sed,",
        "NQ,lb_algo nq,",
        "MH,lb_algo mh,",
        "FO,,"
    })
    void nftables_doesWhatNeedsNoCounting(Scheduler scheduler, String refused) {
        for (Forwarding forwarding : Forwarding.values()) {
            VirtualServer server =
                    new VirtualServerBuilder()
                            .scheduler(scheduler)
                            .forwarding(forwarding)
                            .weights(1)
                            .build();
            EngineSelection choice = EngineSelection.of(server, NFTABLES, Fallback.REFUSE);
            if (refused == null && forwarding == Forwarding.NAT) {
                assertThat(choice).isEqualTo(new EngineSelection.Kernel(Engine.NFTABLES));
                continue;
            }
            List<String> directives =
                    ((EngineSelection.Refused) choice)
                            .refusals().stream().map(UnsupportedSetting::directive).toList();
            if (refused != null) {
                assertThat(directives).contains(refused);
            }
            if (forwarding != Forwarding.NAT) {
                assertThat(directives).contains("lb_kind " + forwarding);
            }
        }
    }

    @Test
    void refusal_namesPositionReasonAndRemedy() {
        VirtualServer server = new VirtualServerBuilder().scheduler(Scheduler.WLC).build();
        assertThat(
                        ((EngineSelection.Refused)
                                        EngineSelection.of(server, NFTABLES, Fallback.REFUSE))
                                .refusals())
                .extracting(UnsupportedSetting::text)
                .containsExactly(
                        "k.conf:3:1: error: lb_algo wlc: nftables does not count the connections"
                                + " of a real server; load the kernel module ip_vs, or write"
                                + " lb_algo wrr, or start with --lvs-fallback proxy");
    }

    @Test
    void nftables_refusesLimitsAndSinglePackets() {
        assertThat(refused(new VirtualServerBuilder().limit(5))).contains("uthreshold");
        assertThat(refused(new VirtualServerBuilder().protocol(Protocol.UDP).onePacket()))
                .contains("ops");
    }

    @Test
    void fallback_isTheProxyForTcpOnAPortOnly() {
        VirtualServerBuilder wlc = new VirtualServerBuilder().scheduler(Scheduler.WLC);
        assertThat(EngineSelection.of(wlc.build(), NFTABLES, Fallback.PROXY))
                .isEqualTo(new EngineSelection.Proxy());
        assertThat(EngineSelection.of(new VirtualServerBuilder().build(), NFTABLES, Fallback.PROXY))
                .isEqualTo(new EngineSelection.Kernel(Engine.NFTABLES));
        assertThat(EngineSelection.of(wlc.protocol(Protocol.UDP).build(), NFTABLES, Fallback.PROXY))
                .isInstanceOf(EngineSelection.Approximated.class);
        VirtualServerBuilder marked =
                new VirtualServerBuilder()
                        .scheduler(Scheduler.WLC)
                        .services(new Service.Mark(7, false));
        assertThat(EngineSelection.of(marked.build(), NFTABLES, Fallback.PROXY))
                .isInstanceOf(EngineSelection.Approximated.class);
    }

    @ParameterizedTest
    @CsvSource({"WLC,WRR", "LC,RR", "SED,WRR", "MH,SH", "OVF,FO"})
    void nearest_replacesTheScheduler_butNotTheForwarding(Scheduler configured, Scheduler used) {
        VirtualServerBuilder server = new VirtualServerBuilder().scheduler(configured).weights(1);
        assertThat(EngineSelection.of(server.build(), NFTABLES, Fallback.NEAREST))
                .isInstanceOfSatisfying(
                        EngineSelection.Approximated.class,
                        choice -> assertThat(choice.server().scheduler()).isEqualTo(used));
        assertThat(
                        EngineSelection.of(
                                server.forwarding(Forwarding.DR).weights(1).build(),
                                NFTABLES,
                                Fallback.NEAREST))
                .isInstanceOf(EngineSelection.Refused.class);
    }

    @Test
    void kernelWithNeither_isRefused() {
        EngineSelection choice =
                EngineSelection.of(
                        new VirtualServerBuilder().build(),
                        EnumSet.noneOf(Engine.class),
                        Fallback.REFUSE);
        assertThat(((EngineSelection.Refused) choice).refusals().getFirst().reason())
                .isEqualTo("this kernel has neither ip_vs nor nf_tables");
    }

    private static List<String> refused(VirtualServerBuilder servers) {
        EngineSelection choice = EngineSelection.of(servers.build(), NFTABLES, Fallback.REFUSE);
        return ((EngineSelection.Refused) choice)
                .refusals().stream().map(UnsupportedSetting::directive).toList();
    }
}
