package io.aplomb.balancer.listener;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendRuntime;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import org.jspecify.annotations.Nullable;

/**
 * Handover of a TCP mode session to HTTP mode (manual 4, "switch-mode").
 *
 * @param previous the handler to replace, which no longer uses the connection
 * @param entryPoint the entry point, whose slot the next handler must release
 * @param read the bytes already received; ownership passes to the receiver
 * @param inputEnded whether the client has finished sending
 * @param protocol the protocol that a rule or the {@code bind} line requires, or null for any
 * @param backend the chosen HTTP backend, or null if a rule caused the switch
 */
public record HttpUpgrade(
        ChannelHandlerContext previous,
        EntryPoint entryPoint,
        Stream stream,
        @Nullable ByteBuf read,
        boolean inputEnded,
        Bind.@Nullable Protocol protocol,
        @Nullable BackendRuntime backend) {

    public boolean http2() {
        return protocol == Bind.Protocol.HTTP_2;
    }
}
