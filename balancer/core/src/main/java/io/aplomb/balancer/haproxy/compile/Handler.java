package io.aplomb.balancer.haproxy.compile;

import io.aplomb.base.config.InvalidLineException;

/**
 * Parser for one directive, which stores the result in a draft.
 *
 * @param <D> the draft type of the enclosing section
 */
@FunctionalInterface
interface Handler<D> {

    /**
     * Parses the arguments. The keyword has already been consumed.
     *
     * @throws InvalidLineException if the line is invalid; the draft may then be partly modified,
     *     which is harmless because the whole configuration is rejected
     */
    void read(Line line, D draft) throws InvalidLineException;
}
