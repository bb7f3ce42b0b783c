package io.aplomb.storage.volume.node;

import io.aplomb.host.time.SystemClock;
import io.aplomb.storage.gluster.LocalBrick;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.Volume;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The online bricks that lack changes while another copy of their set is offline. An examination
 * reads all pending files, so it is repeated only when the online bricks change, or while it finds
 * a stale brick. Not thread-safe.
 */
final class StaleBricks {
    /** Heals between the online bricks can end the condition. */
    private static final long REPEAT_MS = 30_000;

    private final Map<Brick, Finding> findings = new HashMap<>();

    private record Finding(List<Brick> online, Set<String> stale, long timeMs) {
        boolean holds(List<Brick> onlineNow) {
            return online.equals(onlineNow)
                    && (stale.isEmpty() || SystemClock.nowMs() - timeMs < REPEAT_MS);
        }
    }

    /** Examines the pending files of a local brick, if that is due. */
    void examine(Volume volume, LocalBrick local) throws IOException, InterruptedException {
        List<Brick> set = volume.definition().setOf(local.brick());
        List<Brick> online = set.stream().filter(brick -> volume.report(brick).isOnline()).toList();
        if (set.stream().allMatch(brick -> brick.arbiter() || online.contains(brick))) {
            findings.remove(local.brick());
            return;
        }
        Finding known = findings.get(local.brick());
        if (known != null && known.holds(online)) {
            return;
        }
        Set<String> stale = new HashSet<>();
        for (Brick other : online) {
            if (!other.arbiter()
                    && !other.equals(local.brick())
                    && local.countChangesFor(other) > 0) {
                stale.add(other.name());
            }
        }
        findings.put(local.brick(), new Finding(online, stale, SystemClock.nowMs()));
    }

    /** Returns the names of the bricks that lack changes of a local brick. */
    Set<String> reportedBy(Brick brick) {
        Finding finding = findings.get(brick);
        return finding == null ? Set.of() : finding.stale();
    }
}
