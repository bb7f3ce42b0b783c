package io.aplomb.vip.vrrp.advice;

import io.aplomb.base.Severity;

/**
 * Advisory message about a configuration, in English and French.
 *
 * @param topic the category, for tests and filtering
 * @param router the name of the virtual router
 * @param item the name of the tracked item, or empty if the advice concerns the router
 */
public record Advice(
        Topic topic, Severity severity, String router, String item, String english, String french) {

    /** Category of an advice. */
    public enum Topic {
        /**
         * With weight 0 the router releases the addresses even if no other router can take them.
         */
        WEIGHT_ZERO,
        /** A failure does not lower the priority below that of the next router. */
        FAILURE_KEEPS_MASTER,
        /** A failure results in equal priorities, and the source address breaks the tie. */
        FAILURE_TIES,
        /** The priority is not the highest even when all items are up. */
        NEVER_PREFERRED,
        /** The sum of weights can leave the range 1 to 254 and is then clamped. */
        CLAMPED,
        /** The address owner ignores weights. */
        OWNER_IGNORES_WEIGHTS,
        /** A member of a sync group ignores its own weights. */
        GROUP_IGNORES_WEIGHTS,
        /** Without preemption, lowering the priority causes no failover. */
        NOPREEMPT_FIGHTS_WEIGHTS,
        /** {@code nopreempt} has no effect here. */
        NOPREEMPT_WITHOUT_EFFECT,
        /** {@code preempt_delay} has no effect here. */
        DELAY_WITHOUT_EFFECT,
        /** {@code max_auto_priority} affects CPU scheduling, not the VRRP priority. */
        AUTO_PRIORITY
    }
}
