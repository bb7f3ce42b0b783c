package io.aplomb.balancer.listener;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendRuntime;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import org.jspecify.annotations.Nullable;

/**
 * A session of TCP mode that goes on in HTTP mode (manual 4, "switch-mode").
 *
 * @param former the handler that has had the connection; it is through with it
 * @param entrance its place there is now the next handler's to give back
 * @param read what has come already; taken over
 * @param inputEnded whether the client has finished sending
 * @param protocol that a rule or the {@code bind} line demands, null for any
 * @param backend the one in HTTP mode that was chosen, null when a rule has switched
 */
public record HttpUpgrade(
        ChannelHandlerContext former,
        Entrance entrance,
        Stream stream,
        @Nullable ByteBuf read,
        boolean inputEnded,
        Bind.@Nullable Protocol protocol,
        @Nullable BackendRuntime backend) {

    public boolean http2() {
        return protocol == Bind.Protocol.HTTP_2;
    }
}
