package io.aplomb.vip.vrrp.router;

import static io.aplomb.vip.vrrp.router.Routers.LESSER;
import static io.aplomb.vip.vrrp.router.Routers.OWN;
import static io.aplomb.vip.vrrp.router.Routers.SECOND;
import static io.aplomb.vip.vrrp.router.Routers.VIP;
import static io.aplomb.vip.vrrp.router.Routers.config;
import static io.aplomb.vip.vrrp.router.Routers.heard;
import static io.aplomb.vip.vrrp.router.Routers.master;
import static io.aplomb.vip.vrrp.router.Routers.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.vip.vrrp.wire.VrrpVersion;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests of a manual handover by the Master. */
class HandOverTest {
    private static final long SKEW = 56 * SECOND / 256;
    private static final long BEGIN = 10 * SECOND;

    private final VirtualRouter router = master(config(VrrpVersion.V3, 200));

    @Test
    void master_resignsAndStaysBack_longerThanAnyBackupWaits() {
        List<Effect> effects = router.on(new Event.HandOver(), BEGIN);

        assertThat(router.state()).isEqualTo(State.BACKUP);
        assertThat(sent(effects)).containsExactly(0);
        assertThat(effects).contains(new Effect.RemoveAddresses(List.of(VIP)));
        // A Backup with priority 1 that missed the resignation takes over after 4 intervals.
        assertThat(router.nextTimerNs()).isEqualTo(BEGIN + 4 * SECOND + SKEW);
    }

    @Test
    void lowerSuccessor_isLeftInPeace_untilItIsSilent() {
        router.on(new Event.HandOver(), BEGIN);

        long now = BEGIN;
        for (int i = 0; i < 100; i++) {
            now += SECOND;
            router.on(heard(50, LESSER, now), now);
            assertThat(router.nextTimerNs()).isEqualTo(now + 3 * SECOND + SKEW);
        }
        router.on(new Event.TimerExpired(Timer.MASTER_DOWN), router.nextTimerNs());

        assertThat(router.state()).isEqualTo(State.MASTER);
    }

    @Test
    void successorThatHandsOverAgain_isFollowedAtOnce_andThenAllIsAsConfigured() {
        router.on(new Event.HandOver(), BEGIN);
        router.on(heard(50, LESSER, BEGIN + SECOND), BEGIN + SECOND);
        router.on(heard(0, LESSER, BEGIN + 2 * SECOND), BEGIN + 2 * SECOND);

        assertThat(router.nextTimerNs()).isEqualTo(BEGIN + 2 * SECOND + SKEW);
        router.on(new Event.TimerExpired(Timer.MASTER_DOWN), router.nextTimerNs());
        assertThat(router.state()).isEqualTo(State.MASTER);

        router.on(new Event.LinkChanged(false), BEGIN + 5 * SECOND);
        router.on(new Event.LinkChanged(true), BEGIN + 6 * SECOND);
        long due = router.nextTimerNs();
        router.on(heard(50, LESSER, BEGIN + 7 * SECOND), BEGIN + 7 * SECOND);
        assertThat(router.nextTimerNs()).as("it preempts").isEqualTo(due);
    }

    @Test
    void nobodyThere_isMasterAgain() {
        router.on(new Event.HandOver(), BEGIN);

        List<Effect> effects =
                router.on(new Event.TimerExpired(Timer.MASTER_DOWN), router.nextTimerNs());

        assertThat(router.state()).isEqualTo(State.MASTER);
        assertThat(sent(effects)).containsExactly(200);
    }

    @Test
    void backup_doesNothing() {
        VirtualRouter backup = Routers.started(config(VrrpVersion.V3, 100));

        assertThat(backup.on(new Event.HandOver(), SECOND)).isEmpty();
    }

    @Test
    void group_handsOverAsOne_withAWordOfEachMember() {
        List<VirtualRouter> members = new ArrayList<>();
        for (String name : List.of("inside", "outside")) {
            VirtualRouter member =
                    new VirtualRouter(RouterConfig.of(name, 51, VrrpVersion.V3, List.of(VIP)));
            member.on(new Event.SourceChanged(OWN), 0);
            members.add(member);
        }
        SyncGroup group = new SyncGroup(members);
        group.start(0);
        group.on("inside", new Event.TimerExpired(Timer.MASTER_DOWN), BEGIN);
        group.on("outside", new Event.TimerExpired(Timer.MASTER_DOWN), BEGIN);
        assertThat(group.state()).isEqualTo(State.MASTER);

        List<GroupEffect> effects = group.onAll(new Event.HandOver(), 2 * BEGIN);

        assertThat(group.state()).isEqualTo(State.BACKUP);
        for (String name : List.of("inside", "outside")) {
            List<Effect> own = new ArrayList<>();
            for (GroupEffect effect : effects) {
                if (effect instanceof GroupEffect.OfMember(String member, Effect its)
                        && member.equals(name)) {
                    own.add(its);
                }
            }
            assertThat(sent(own)).as(name).containsExactly(0);
        }
    }
}
