package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.model.NameLookup;

/** Event that a rule waits for before rule processing resumes. */
public sealed interface RulePause {

    /** A fixed delay. */
    record Time(long timeMs) implements RulePause {}

    /** More request data, for at most the given time. The same rule is then evaluated again. */
    record Input(long timeMs) implements RulePause {}

    /** The DNS resolution of a host name. */
    record Name(NameLookup lookup, String host) implements RulePause {}
}
