package io.aplomb.balancer.protocol.fastcgi;

import io.netty.buffer.ByteBuf;

/** What an application says. */
sealed interface Piece {

    /** A part of its answer; whoever gets it has to release it. */
    record Output(ByteBuf data) implements Piece {}

    /** Its answer is complete, though it may not be through yet. */
    record OutputEnd() implements Piece {}

    /** What it wrote to its standard error at once. */
    record Errors(String text) implements Piece {}

    /**
     * It is through with the request.
     *
     * @param accepted false when it refused to do it: it has too much to do, or cannot do such a
     *     thing
     */
    record End(boolean accepted) implements Piece {}

    /** This is no FastCGI: nothing after it can be read. */
    record Malformed() implements Piece {}
}
