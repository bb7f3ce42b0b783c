package io.aplomb.storage.volume;

import static io.aplomb.storage.volume.HolderWatch.LASTING_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.storage.volume.HolderWatch.Reason;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HolderWatchTest {
    private final HolderWatch<String> watch = new HolderWatch<>();

    private void observe(long nowMs, boolean complete, String... open) {
        watch.observeFiles(Set.of(open), complete, "lock"::equals, nowMs);
    }

    @Test
    void lockHeldDuringAnAbsence_needsARestart_onceAllBricksAreBack() {
        observe(0, false, "lock", "log");
        assertThat(watch.due(0, 60_000)).isEmpty();

        observe(60_000, true, "lock", "log");
        assertThat(watch.due(0, 60_000)).isEmpty();
        assertThat(watch.due(0, 60_000 + LASTING_MS)).contains(Reason.FORGOTTEN_LOCK);
        assertThat(watch.due(1, 60_000 + LASTING_MS)).isEmpty();
    }

    @Test
    void unlockedFile_andLockTakenAfterTheAbsence_needNoRestart() {
        observe(0, false, "log");
        observe(1_000, true, "lock", "log");

        assertThat(watch.isSuspect()).isFalse();
    }

    @Test
    void lockedFile_thatIsClosedInTime_needsNoRestart() {
        observe(0, false, "lock");
        observe(1_000, true, "lock");
        observe(2_000, true);
        observe(3_000, true, "lock");

        assertThat(watch.due(0, 60_000)).isEmpty();
    }

    @Test
    void failure_countsOnlyIfItLasts_andPrecedesOtherReasons() {
        watch.observe(Reason.OUTDATED_MOUNT, true, 0);
        watch.observe(Reason.BROKEN, true, 0);
        watch.observe(Reason.BROKEN, false, 1_000);
        watch.observe(Reason.BROKEN, true, 2_000);

        assertThat(watch.due(0, LASTING_MS)).contains(Reason.OUTDATED_MOUNT);
        assertThat(watch.due(0, 2_000 + LASTING_MS)).contains(Reason.BROKEN);
    }
}
