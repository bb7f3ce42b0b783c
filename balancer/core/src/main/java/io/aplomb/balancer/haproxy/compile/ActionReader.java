package io.aplomb.balancer.haproxy.compile;

import io.aplomb.base.config.InvalidLineException;

/**
 * Parser for one action of a rule, up to its condition.
 *
 * @param <A> the action type
 */
@FunctionalInterface
interface ActionReader<A> {

    A read(Line line, ActionParseContext site) throws InvalidLineException;
}
