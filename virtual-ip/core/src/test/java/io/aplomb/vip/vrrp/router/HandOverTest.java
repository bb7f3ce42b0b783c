package io.aplomb.vip.vrrp.router;

import static io.aplomb.vip.vrrp.router.RouterFixtures.LOWER_ADDRESS;
import static io.aplomb.vip.vrrp.router.RouterFixtures.OWN;
import static io.aplomb.vip.vrrp.router.RouterFixtures.SECOND;
import static io.aplomb.vip.vrrp.router.RouterFixtures.VIP;
import static io.aplomb.vip.vrrp.router.RouterFixtures.config;
import static io.aplomb.vip.vrrp.router.RouterFixtures.master;
import static io.aplomb.vip.vrrp.router.RouterFixtures.received;
import static io.aplomb.vip.vrrp.router.RouterFixtures.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.vip.vrrp.wire.VrrpVersion;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests of a manual handover by the Master. */
class HandOverTest {
    private static final long SKEW = 56 * SECOND / 256;
    private static final long START = 10 * SECOND;

    private final VirtualRouter router = master(config(VrrpVersion.V3, 200));

    @Test
    void master_resigns_andWaitsLongerThanAnyBackup() {
        List<Effect> effects = router.on(new Event.HandOver(), START);

        assertThat(router.state()).isEqualTo(State.BACKUP);
        assertThat(sent(effects)).containsExactly(0);
        assertThat(effects).contains(new Effect.RemoveAddresses(List.of(VIP)));
        // A Backup with priority 1 that missed the resignation takes over after 4 intervals.
        assertThat(router.nextTimerNs()).isEqualTo(START + 4 * SECOND + SKEW);
    }

    @Test
    void lowerPrioritySuccessor_isNotPreempted() {
        router.on(new Event.HandOver(), START);

        long now = START;
        for (int i = 0; i < 100; i++) {
            now += SECOND;
            router.on(received(50, LOWER_ADDRESS, now), now);
            assertThat(router.nextTimerNs()).isEqualTo(now + 3 * SECOND + SKEW);
        }
        router.on(new Event.TimerExpired(Timer.MASTER_DOWN), router.nextTimerNs());

        assertThat(router.state()).isEqualTo(State.MASTER);
    }

    @Test
    void successorHandsBack_takesOverAndResumesPreemption() {
        router.on(new Event.HandOver(), START);
        router.on(received(50, LOWER_ADDRESS, START + SECOND), START + SECOND);
        router.on(received(0, LOWER_ADDRESS, START + 2 * SECOND), START + 2 * SECOND);

        assertThat(router.nextTimerNs()).isEqualTo(START + 2 * SECOND + SKEW);
        router.on(new Event.TimerExpired(Timer.MASTER_DOWN), router.nextTimerNs());
        assertThat(router.state()).isEqualTo(State.MASTER);

        router.on(new Event.LinkChanged(false), START + 5 * SECOND);
        router.on(new Event.LinkChanged(true), START + 6 * SECOND);
        long due = router.nextTimerNs();
        router.on(received(50, LOWER_ADDRESS, START + 7 * SECOND), START + 7 * SECOND);
        assertThat(router.nextTimerNs()).as("it preempts").isEqualTo(due);
    }

    @Test
    void noSuccessor_becomesMasterAgain() {
        router.on(new Event.HandOver(), START);

        List<Effect> effects =
                router.on(new Event.TimerExpired(Timer.MASTER_DOWN), router.nextTimerNs());

        assertThat(router.state()).isEqualTo(State.MASTER);
        assertThat(sent(effects)).containsExactly(200);
    }

    @Test
    void backup_doesNothing() {
        VirtualRouter backup = RouterFixtures.started(config(VrrpVersion.V3, 100));

        assertThat(backup.on(new Event.HandOver(), SECOND)).isEmpty();
    }

    @Test
    void group_handsOver_everyMemberResigns() {
        List<VirtualRouter> members = new ArrayList<>();
        for (String name : List.of("inside", "outside")) {
            VirtualRouter member =
                    new VirtualRouter(RouterConfig.of(name, 51, VrrpVersion.V3, List.of(VIP)));
            member.on(new Event.SourceChanged(OWN), 0);
            members.add(member);
        }
        SyncGroup group = new SyncGroup(members);
        group.start(0);
        group.on("inside", new Event.TimerExpired(Timer.MASTER_DOWN), START);
        group.on("outside", new Event.TimerExpired(Timer.MASTER_DOWN), START);
        assertThat(group.state()).isEqualTo(State.MASTER);

        List<GroupEffect> effects = group.onAll(new Event.HandOver(), 2 * START);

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
