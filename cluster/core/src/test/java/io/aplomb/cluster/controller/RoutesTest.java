package io.aplomb.cluster.controller;

import static io.aplomb.cluster.controller.TransitionFixture.prefers;
import static io.aplomb.cluster.controller.TransitionFixture.primitive;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.route.Route;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the routes that result from the real scheduler's transitions. */
class RoutesTest {
    private final TransitionFixture cluster = new TransitionFixture();

    @Test
    void routes_appear_onlyOnceEveryMemberSupportsThem() {
        cluster.configure(primitive("web"), prefers("web", "n2"));
        cluster.settle();
        assertThat(cluster.state.routes().routes()).isEmpty();

        upgrade();

        assertThat(cluster.state.routes().routes())
                .containsExactly(new Route("web", Route.Role.STARTED, "::2", 1));
    }

    @Test
    void move_withdrawsTheRouteBeforeTheStop_andAddsOneAfterTheStart() {
        start(primitive("web"), prefers("web", "n1"));
        long before = epoch("web");
        cluster.durationMs = _ -> 500;

        cluster.configure(primitive("web"), prefers("web", "n2"));
        List<String> seen = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            String now = routes("web") + " epoch +" + (epoch("web") - before);
            if (!seen.contains(now)) {
                seen.add(now);
            }
            if (!routes("web").equals(List.of("STOPPED "))) {
                assertThat(cluster.state.pending())
                        .noneMatch(each -> each.request().operation().matches("start|stop"));
            }
            cluster.run(TransitionFixture.TICK_MS);
        }

        assertThat(seen)
                .containsExactly(
                        "[STARTED ::1] epoch +0", "[STOPPED ] epoch +1", "[STARTED ::2] epoch +2");
    }

    @Test
    void promotion_afterTheLossOfThePrimary_movesTheRouteOfCloneAndPrimitive() {
        start(TransitionFixture.clone("db", "promotable=true"), "");
        cluster.commit(new Command.SetAttribute("n1", "master-db", "20"));
        cluster.commit(new Command.SetAttribute("n2", "master-db", "10"));
        cluster.settle();
        assertThat(routes("db"))
                .containsExactly("PROMOTED ::1", "UNPROMOTED ::2", "UNPROMOTED ::3");
        long before = epoch("db");

        cluster.lose("n1");
        assertThat(routes("db")).containsExactly("UNPROMOTED ::2", "UNPROMOTED ::3");
        cluster.settle();

        assertThat(routes("db"))
                .containsExactly("PROMOTED ::2", "UNPROMOTED ::3")
                .isEqualTo(routes("db-clone"));
        assertThat(epoch("db")).isEqualTo(before + 2);
    }

    @Test
    void group_serves_onlyOnceItsLastMemberDoes() {
        upgrade();
        cluster.durationMs = name -> name.startsWith("start web") ? 5_000 : 0;
        cluster.configure(
                "<group id='site'>" + primitive("disk") + primitive("web") + "</group>",
                prefers("site", "n3"));

        cluster.run(2_000);
        assertThat(routes("disk")).containsExactly("STARTED ::3");
        assertThat(routes("site")).containsExactly("STOPPED ");
        cluster.settle();
        assertThat(routes("site")).containsExactly("STARTED ::3");
    }

    @Test
    void refresh_ofAHealthyResource_andChangesOfOthers_keepItsEpoch() {
        start(primitive("web"), prefers("web", "n1"));
        long before = epoch("web");

        cluster.commit(new Command.CleanUp("web", null, null, true));
        cluster.settle();
        cluster.configure(primitive("web") + primitive("other"), prefers("web", "n1"));
        cluster.settle();

        assertThat(routes("web")).containsExactly("STARTED ::1");
        assertThat(epoch("web")).isEqualTo(before).isLessThan(epoch("other"));
    }

    @Test
    void resource_deletedAndCreatedAgain_orInANewGeneration_getsAHigherEpoch() {
        start(primitive("web"), "");
        long first = epoch("web");
        cluster.configure("", "");
        cluster.settle();
        assertThat(cluster.state.routes().routes()).isEmpty();
        cluster.configure(primitive("web"), "");
        assertThat(epoch("web")).isGreaterThan(first);

        Membership next = SimulatedStore.changed(cluster.state.membership(), 2, member -> member);
        cluster.commit(new Command.ChangeMembership(null, next));

        assertThat(epoch("web")).isGreaterThan(Integer.MAX_VALUE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resource_whoseProbeHasExpired_isStartedOnce_andServes(boolean leaderChanges) {
        upgrade();
        cluster.durationMs = name -> name.equals("probe web n1") ? 60_000 : 0;
        cluster.configure(primitive("web"), prefers("web", "n1"));
        cluster.run(1_000);
        PendingRequest probe = cluster.state.pending().getFirst();
        assertThat(TransitionFixture.name(probe)).isEqualTo("probe web n1");

        cluster.commit(new Command.ExpireOperation("n1", probe.request(), 101_000));
        if (leaderChanges) {
            cluster.changeLeader();
        }
        cluster.run(5_000);

        assertThat(cluster.log).containsOnlyOnce("start web n1");
        assertThat(routes("web")).containsExactly("STARTED ::1");
    }

    private void start(String resources, String constraints) {
        upgrade();
        cluster.configure(resources, constraints);
        cluster.settle();
    }

    private void upgrade() {
        for (String node : TransitionFixture.NODES) {
            cluster.commit(new Command.AnnounceVersions(node, VersionRange.SUPPORTED));
        }
    }

    private List<String> routes(String resource) {
        return of(resource).stream().map(route -> route.role() + " " + route.address()).toList();
    }

    private long epoch(String resource) {
        return of(resource).getFirst().epoch();
    }

    private List<Route> of(String resource) {
        return cluster.state.routes().routes().stream()
                .filter(route -> route.resource().equals(resource))
                .toList();
    }
}
