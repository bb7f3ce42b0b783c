package io.aplomb.balancer.haproxy.compile;

import io.aplomb.base.config.Refusal;

/**
 * Reads one action of a rule, up to its condition.
 *
 * @param <A> the kind of action
 */
@FunctionalInterface
interface ActionReader<A> {

    A read(Line line, RuleSite site) throws Refusal;
}
