package io.aplomb.cache.policy;

/** The result of a step of {@link Policy.Client}. */
public sealed interface ClientAction {
    /** The actions without arguments, named as in VCL. */
    enum Step implements ClientAction {
        HASH,
        LOOKUP,
        FETCH,
        DELIVER,
        PASS,
        PIPE,
        PURGE,
        RESTART,
        /** Answers with a synthetic 503. If {@code synth} itself fails, the balancer answers. */
        FAIL
    }

    /**
     * Answers with a synthetic response.
     *
     * @param status from 100 to 999
     */
    record Synth(int status, String reason) implements ClientAction {}
}
