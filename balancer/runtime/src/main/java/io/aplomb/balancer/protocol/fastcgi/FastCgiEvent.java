package io.aplomb.balancer.protocol.fastcgi;

import io.netty.buffer.ByteBuf;

/** Event decoded from the records of a FastCGI application. */
sealed interface FastCgiEvent {

    /** Part of the response. The receiver must release the buffer. */
    record Output(ByteBuf data) implements FastCgiEvent {}

    /** End of the response. The application may still be processing the request. */
    record OutputEnd() implements FastCgiEvent {}

    /** The content of one standard error record. */
    record Errors(String text) implements FastCgiEvent {}

    /**
     * End of the request.
     *
     * @param accepted false if the application rejected the request as overloaded or unsupported
     */
    record End(boolean accepted) implements FastCgiEvent {}

    /** Invalid FastCGI data; nothing after it can be read. */
    record Malformed() implements FastCgiEvent {}
}
