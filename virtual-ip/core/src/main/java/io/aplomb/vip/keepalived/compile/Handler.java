package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.config.InvalidLineException;

/**
 * Parser for one statement, which stores the result in a draft.
 *
 * @param <D> the draft type of the enclosing block
 */
@FunctionalInterface
interface Handler<D> {

    /**
     * Parses the arguments. The keyword has already been consumed.
     *
     * @throws InvalidLineException if the statement is invalid; it is then ignored, so the draft
     *     must remain consistent
     */
    void read(Line line, D draft) throws InvalidLineException;
}
