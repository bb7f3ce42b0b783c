package io.aplomb.balancer.upstream.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.Resolvers.Hold;
import io.aplomb.balancer.upstream.dns.DnsResult.Problem;
import io.aplomb.balancer.upstream.dns.Question.Type;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ResolutionStateTest {

    private static final AddressPreference V4 = new AddressPreference(true, List.of());
    private static final AddressPreference V6 = new AddressPreference(false, List.of());

    /**
     * Hold periods: 5 s for missing records, 30 s for NXDOMAIN, 2 s for refusals and 10 s for
     * timeouts.
     */
    private static final Hold HOLD = new Hold(10_000, 5_000, 30_000, 2_000, 10_000, 20_000);

    private final ResolutionState names = new ResolutionState(HOLD);

    @Test
    void questions_preferredFamilyFails_includeTheOtherFamily() {
        names.watch("app", V4);
        assertThat(names.questions(0)).containsExactly(a("app"));
        names.update(a("app"), new DnsResult.Failure(Problem.EMPTY), 0);
        assertThat(names.questions(0)).containsExactly(a("app"), aaaa("app"));
        assertThat(endpoints("app", 0)).isEmpty();

        update(aaaa("app"), 0, "fd00::1");
        assertThat(endpoints("app", 0).orElseThrow()).containsOnlyKeys(endpoint("fd00::1", 0));

        update(a("app"), 0, "10.0.0.1", "10.0.0.2");
        assertThat(names.questions(0)).containsExactly(a("app"));
        assertThat(endpoints("app", 0).orElseThrow())
                .containsOnlyKeys(endpoint("10.0.0.1", 0), endpoint("10.0.0.2", 0));
    }

    @Test
    void record_missingFromResponse_staysValidForItsHoldPeriod() {
        names.watch("app", V4);
        names.questions(0);
        update(a("app"), 0, "10.0.0.1", "10.0.0.2");
        update(a("app"), 4_999, "10.0.0.2");
        assertThat(endpoints("app", 4_999).orElseThrow()).hasSize(2);
        update(a("app"), 5_000, "10.0.0.2");
        assertThat(endpoints("app", 5_000).orElseThrow().keySet())
                .containsExactly(endpoint("10.0.0.2", 0));
    }

    @Test
    void errors_eachKind_isHeldFromTheLastGoodResponse() {
        names.watch("app", V4);
        names.questions(0);
        update(a("app"), 20_000, "10.0.0.1");

        names.update(a("app"), new DnsResult.Failure(Problem.TIMEOUT), 21_000);
        names.questions(21_000);
        assertThat(endpoints("app", 29_999).orElseThrow()).hasSize(1);
        names.update(a("app"), new DnsResult.Failure(Problem.ABSENT), 29_999);
        assertThat(endpoints("app", 38_000).orElseThrow()).hasSize(1);
        names.update(a("app"), new DnsResult.Failure(Problem.REFUSED), 38_000);
        names.update(aaaa("app"), new DnsResult.Failure(Problem.REFUSED), 38_000);
        assertThat(endpoints("app", 38_000).orElseThrow()).isEmpty();
        names.update(a("app"), new DnsResult.Failure(Problem.ABSENT), 38_001);
        assertThat(endpoints("app", 38_001).orElseThrow()).isEmpty();
        update(a("app"), 40_000, "10.0.0.9");
        assertThat(endpoints("app", 40_000).orElseThrow().keySet())
                .containsExactly(endpoint("10.0.0.9", 0));
    }

    @Test
    void endpoints_beforeTheFirstHoldExpires_areUnknown() {
        names.watch("app", V4);
        names.questions(0);
        names.update(a("app"), new DnsResult.Failure(Problem.ABSENT), 0);
        names.questions(0);
        names.update(aaaa("app"), new DnsResult.Failure(Problem.ABSENT), 100);
        assertThat(endpoints("app", 29_999)).isEmpty();
        assertThat(endpoints("app", 30_000)).contains(Map.of());
        assertThat(names.problem("app", V4, 30_000)).contains(Problem.ABSENT);
    }

    @Test
    void srvTargets_withoutAdditionalRecords_areQueried() {
        names.watch("_http._tcp.app", V4);
        assertThat(names.questions(0)).containsExactly(srv("_http._tcp.app"));
        names.update(
                srv("_http._tcp.app"),
                new DnsResult.Records(
                        List.of(
                                new RecordData.Service("one", 8001, 0, List.of()),
                                new RecordData.Service(
                                        "two",
                                        8002,
                                        257,
                                        List.of(address("fd00::2"), address("10.0.0.2"))))),
                0);
        assertThat(names.questions(0)).containsExactly(srv("_http._tcp.app"), a("one"));
        assertThat(endpoints("_http._tcp.app", 0)).isEmpty();
        update(a("one"), 0, "10.0.0.1");
        assertThat(endpoints("_http._tcp.app", 0).orElseThrow())
                .containsOnlyKeys(endpoint("10.0.0.1", 8001), endpoint("10.0.0.2", 8002));
    }

    @Test
    void assign_severalServers_divideTheAddresses() {
        ResolvedEndpoint first = endpoint("10.0.0.1", 0);
        ResolvedEndpoint second = endpoint("10.0.0.2", 0);
        AddressAssignment.Request lost = new AddressAssignment.Request(null, V6, false);
        AddressAssignment.Request there = new AddressAssignment.Request(second, V6, false);
        assertThat(AddressAssignment.assign(List.of(lost, there, there), List.of(first, second)))
                .containsExactly(first, second, null);
        assertThat(
                        AddressAssignment.assign(
                                List.of(there, new AddressAssignment.Request(null, V6, true)),
                                List.of(second)))
                .containsExactly(second, second);
    }

    @Test
    void assign_prefersFamilyThenNetworkThenCurrentAddress() {
        ResolvedEndpoint present = endpoint("10.0.0.1", 0);
        ResolvedEndpoint near = endpoint("192.168.0.1", 0);
        ResolvedEndpoint v6 = endpoint("fd00::1", 0);
        List<IpNetwork> home = List.of(Objects.requireNonNull(IpNetwork.parse("192.168.0.0/16")));
        List<ResolvedEndpoint> endpoints = List.of(near, present, v6);
        assertThat(seatOf(present, new AddressPreference(false, home), endpoints))
                .containsExactly(v6);
        assertThat(seatOf(present, new AddressPreference(true, home), endpoints))
                .containsExactly(near);
        assertThat(seatOf(present, new AddressPreference(true, List.of()), endpoints))
                .containsExactly(present);
    }

    private static List<@Nullable ResolvedEndpoint> seatOf(
            ResolvedEndpoint present,
            AddressPreference preference,
            List<ResolvedEndpoint> endpoints) {
        return AddressAssignment.assign(
                List.of(new AddressAssignment.Request(present, preference, false)), endpoints);
    }

    private Optional<Map<ResolvedEndpoint, RecordData>> endpoints(String name, long nowMs) {
        return names.endpoints(name, V4, nowMs);
    }

    private void update(Question question, long nowMs, String... addresses) {
        List<RecordData> found =
                List.of(addresses).stream()
                        .<RecordData>map(each -> new RecordData.Address(address(each)))
                        .toList();
        names.update(question, new DnsResult.Records(found), nowMs);
    }

    private static Question a(String name) {
        return new Question(name, Type.A);
    }

    private static Question aaaa(String name) {
        return new Question(name, Type.AAAA);
    }

    private static Question srv(String name) {
        return new Question(name, Type.SRV);
    }

    private static ResolvedEndpoint endpoint(String address, int port) {
        return new ResolvedEndpoint(address(address), port);
    }

    private static IpAddress address(String text) {
        return Objects.requireNonNull(IpAddress.parse(text));
    }
}
