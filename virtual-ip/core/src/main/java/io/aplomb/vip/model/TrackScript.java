package io.aplomb.vip.model;

import io.aplomb.base.SourcePosition;

/**
 * Periodic check script: a {@code vrrp_script} block.
 *
 * @param timeoutNs time after which a run counts as failed; the interval by default
 * @param weight default for references without their own weight, -253 to 253; with 0, a failure
 *     causes the fault state
 * @param reverse whether the effect of the weight is inverted
 * @param rise consecutive successes required to count as up, at least 1
 * @param fall consecutive failures required to count as down, at least 1
 * @param initiallyFailed {@code init_fail}: counts as down until the first success
 */
public record TrackScript(
        String name,
        Script script,
        long intervalNs,
        long timeoutNs,
        int weight,
        boolean reverse,
        int rise,
        int fall,
        boolean initiallyFailed,
        SourcePosition position) {}
