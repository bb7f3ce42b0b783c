package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.model.NameLookup;

/** What a rule has the request wait for; then the rules go on behind it. */
public sealed interface RulePause {

    /** Time that passes. */
    record Time(long timeMs) implements RulePause {}

    /** More of the request, for at most so long; the same rule is tried again. */
    record Input(long timeMs) implements RulePause {}

    /** The address of a host, as long as the name servers may take. */
    record Name(NameLookup lookup, String host) implements RulePause {}
}
