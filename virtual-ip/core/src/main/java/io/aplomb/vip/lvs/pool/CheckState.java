package io.aplomb.vip.lvs.pool;

import io.aplomb.vip.model.Checker;

/**
 * State machine for one check of one real server. It goes from up to down only after all retries
 * have failed, from down to up at the first success.
 *
 * <pre>
 *              success                     failure, retries left: again after the short delay
 *             +-------+                   +----+
 *             v       |                   v    |
 *   start -> UP ------+---- failure ----> UP --+-- failure, none left --> DOWN
 *             ^                                                            |
 *             +---------------------------- success -----------------------+
 * </pre>
 *
 * With {@code alpha} it starts down. Not thread-safe.
 */
public final class CheckState {

    private final Checker.Timing timing;
    private boolean up;
    private int failures;

    public CheckState(Checker.Timing timing) {
        this.timing = timing;
        this.up = !timing.alpha();
    }

    public boolean isUp() {
        return up;
    }

    /**
     * Outcome of recording a check result.
     *
     * @param changed whether the state changed between up and down
     * @param retrying whether the next check is a retry
     * @param waitNs delay until the next check
     */
    public record Step(boolean changed, boolean retrying, long waitNs) {}

    /** Records a check result. */
    public Step report(boolean success) {
        if (success) {
            boolean changed = !up;
            up = true;
            failures = 0;
            return new Step(changed, false, timing.delayNs());
        }
        if (!up) {
            return new Step(false, false, timing.delayNs());
        }
        if (failures < timing.retries()) {
            failures++;
            return new Step(false, true, timing.retryDelayNs());
        }
        failures = 0;
        up = false;
        return new Step(true, false, timing.delayNs());
    }
}
