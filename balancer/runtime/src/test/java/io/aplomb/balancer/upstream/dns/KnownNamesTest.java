package io.aplomb.balancer.upstream.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.Resolvers.Hold;
import io.aplomb.balancer.upstream.dns.Answer.Problem;
import io.aplomb.balancer.upstream.dns.Question.Type;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class KnownNamesTest {

    private static final Liking V4 = new Liking(true, List.of());
    private static final Liking V6 = new Liking(false, List.of());

    /** Hold periods: 5 s for missing records, 30 s for NXDOMAIN, 2 s for refusals and 10 s for timeouts. */
    private static final Hold HOLD = new Hold(10_000, 5_000, 30_000, 2_000, 10_000, 20_000);

    private final KnownNames names = new KnownNames(HOLD);

    @Test
    void theOtherFamilyIsAskedForWhileThePreferredOneFails() {
        names.want("app", V4);
        assertThat(names.questions(0)).containsExactly(a("app"));
        names.hear(a("app"), new Answer.Failure(Problem.EMPTY), 0);
        assertThat(names.questions(0)).containsExactly(a("app"), aaaa("app"));
        assertThat(places("app", 0)).isEmpty();

        hear(aaaa("app"), 0, "fd00::1");
        assertThat(places("app", 0).orElseThrow()).containsOnlyKeys(spot("fd00::1", 0));

        hear(a("app"), 0, "10.0.0.1", "10.0.0.2");
        assertThat(names.questions(0)).containsExactly(a("app"));
        assertThat(places("app", 0).orElseThrow())
                .containsOnlyKeys(spot("10.0.0.1", 0), spot("10.0.0.2", 0));
    }

    @Test
    void aRecordThatIsMissingCountsUntilItsHoldIsOver() {
        names.want("app", V4);
        names.questions(0);
        hear(a("app"), 0, "10.0.0.1", "10.0.0.2");
        hear(a("app"), 4_999, "10.0.0.2");
        assertThat(places("app", 4_999).orElseThrow()).hasSize(2);
        hear(a("app"), 5_000, "10.0.0.2");
        assertThat(places("app", 5_000).orElseThrow().keySet())
                .containsExactly(spot("10.0.0.2", 0));
    }

    @Test
    void eachErrorHasItsOwnHoldFromTheLastGoodAnswerOn() {
        names.want("app", V4);
        names.questions(0);
        hear(a("app"), 20_000, "10.0.0.1");

        names.hear(a("app"), new Answer.Failure(Problem.TIMEOUT), 21_000);
        names.questions(21_000);
        assertThat(places("app", 29_999).orElseThrow()).hasSize(1);
        names.hear(a("app"), new Answer.Failure(Problem.ABSENT), 29_999);
        assertThat(places("app", 38_000).orElseThrow()).hasSize(1);
        names.hear(a("app"), new Answer.Failure(Problem.REFUSED), 38_000);
        names.hear(aaaa("app"), new Answer.Failure(Problem.REFUSED), 38_000);
        assertThat(places("app", 38_000).orElseThrow()).isEmpty();
        names.hear(a("app"), new Answer.Failure(Problem.ABSENT), 38_001);
        assertThat(places("app", 38_001).orElseThrow()).isEmpty();
        hear(a("app"), 40_000, "10.0.0.9");
        assertThat(places("app", 40_000).orElseThrow().keySet())
                .containsExactly(spot("10.0.0.9", 0));
    }

    @Test
    void nothingIsDecidedBeforeTheFirstHoldIsOver() {
        names.want("app", V4);
        names.questions(0);
        names.hear(a("app"), new Answer.Failure(Problem.ABSENT), 0);
        names.questions(0);
        names.hear(aaaa("app"), new Answer.Failure(Problem.ABSENT), 100);
        assertThat(places("app", 29_999)).isEmpty();
        assertThat(places("app", 30_000)).contains(Map.of());
        assertThat(names.problem("app", V4, 30_000)).contains(Problem.ABSENT);
    }

    @Test
    void theHostsOfServicesAreAskedForUnlessTheirAddressesCameAlong() {
        names.want("_http._tcp.app", V4);
        assertThat(names.questions(0)).containsExactly(srv("_http._tcp.app"));
        names.hear(
                srv("_http._tcp.app"),
                new Answer.Records(
                        List.of(
                                new Found.Service("one", 8001, 0, List.of()),
                                new Found.Service(
                                        "two",
                                        8002,
                                        257,
                                        List.of(address("fd00::2"), address("10.0.0.2"))))),
                0);
        assertThat(names.questions(0)).containsExactly(srv("_http._tcp.app"), a("one"));
        assertThat(places("_http._tcp.app", 0)).isEmpty();
        hear(a("one"), 0, "10.0.0.1");
        assertThat(places("_http._tcp.app", 0).orElseThrow())
                .containsOnlyKeys(spot("10.0.0.1", 8001), spot("10.0.0.2", 8002));
    }

    @Test
    void serversDivideTheAddresses() {
        Spot first = spot("10.0.0.1", 0);
        Spot second = spot("10.0.0.2", 0);
        Seating.Guest lost = new Seating.Guest(null, V6, false);
        Seating.Guest there = new Seating.Guest(second, V6, false);
        assertThat(Seating.seat(List.of(lost, there, there), List.of(first, second)))
                .containsExactly(first, second, null);
        assertThat(Seating.seat(List.of(there, new Seating.Guest(null, V6, true)), List.of(second)))
                .containsExactly(second, second);
    }

    @Test
    void familyCountsMoreThanNetworkAndNetworkMoreThanStaying() {
        Spot present = spot("10.0.0.1", 0);
        Spot near = spot("192.168.0.1", 0);
        Spot v6 = spot("fd00::1", 0);
        List<IpNetwork> home = List.of(Objects.requireNonNull(IpNetwork.parse("192.168.0.0/16")));
        List<Spot> places = List.of(near, present, v6);
        assertThat(seatOf(present, new Liking(false, home), places)).containsExactly(v6);
        assertThat(seatOf(present, new Liking(true, home), places)).containsExactly(near);
        assertThat(seatOf(present, new Liking(true, List.of()), places)).containsExactly(present);
    }

    private static List<@Nullable Spot> seatOf(Spot present, Liking liking, List<Spot> places) {
        return Seating.seat(List.of(new Seating.Guest(present, liking, false)), places);
    }

    private Optional<Map<Spot, Found>> places(String name, long nowMs) {
        return names.places(name, V4, nowMs);
    }

    private void hear(Question question, long nowMs, String... addresses) {
        List<Found> found =
                List.of(addresses).stream()
                        .<Found>map(each -> new Found.Address(address(each)))
                        .toList();
        names.hear(question, new Answer.Records(found), nowMs);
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

    private static Spot spot(String address, int port) {
        return new Spot(address(address), port);
    }

    private static IpAddress address(String text) {
        return Objects.requireNonNull(IpAddress.parse(text));
    }
}
