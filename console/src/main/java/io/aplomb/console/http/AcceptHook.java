package io.aplomb.console.http;

import io.helidon.common.socket.SocketOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Socket options that add each accepted connection to {@link Connections}. Helidon applies them
 * before the TLS handshake, and offers no other access to a connection at that point.
 */
record AcceptHook(Connections connections) implements SocketOptions {
    @Override
    public void configureSocket(SocketChannel channel) {
        try {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, tcpNoDelay());
            channel.setOption(StandardSocketOptions.SO_KEEPALIVE, socketKeepAlive());
            connections.add(channel);
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }

    @Override
    public Map<SocketOption<?>, Object> socketOptions() {
        return Map.of();
    }

    @Override
    public Duration connectTimeout() {
        return Connections.IDLE_TIMEOUT;
    }

    @Override
    public Duration readTimeout() {
        return Connections.IDLE_TIMEOUT;
    }

    @Override
    public Optional<Integer> socketReceiveBufferSize() {
        return Optional.empty();
    }

    @Override
    public Optional<Integer> socketSendBufferSize() {
        return Optional.empty();
    }

    @Override
    public boolean socketReuseAddress() {
        return true;
    }

    @Override
    public boolean socketKeepAlive() {
        return true;
    }

    @Override
    public boolean tcpNoDelay() {
        return true;
    }
}
