package io.aplomb.balancer.listener;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.StreamConnection;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.FrontendRuntime.ListenerRuntime;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.Addresses;
import io.aplomb.balancer.upstream.Dispatch;
import io.aplomb.http.HttpHead;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

/**
 * Snapshot of one session (TCP mode) or active request (HTTP mode). Usable from any thread.
 *
 * @param number a sequence number, unique in the process
 * @param acceptedUs microseconds since the epoch
 * @param source the client's address and port as rules see them, or {@code unix:} and the listener
 * @param backend null until one is chosen
 * @param server null until one is chosen
 * @param loop the index of the event loop
 * @param dispatch the progress of acquiring a server
 * @param retries the number of failed connection attempts
 * @param dispatchLeftMs the remaining queue or connect timeout, or -1 for no limit
 * @param http null in TCP mode, and until there is a request
 */
public record SessionView(
        long number,
        long acceptedUs,
        long ageMs,
        String source,
        ListenerRuntime listener,
        @Nullable BackendRuntime backend,
        @Nullable ServerRuntime server,
        int loop,
        Dispatch.State dispatch,
        int retries,
        long dispatchLeftMs,
        @Nullable Http http,
        Side clientSide,
        Side serverSide) {

    /**
     * HTTP details.
     *
     * @param status the status sent to the client, or -1 if none yet
     */
    public record Http(String method, int status) {}

    /**
     * One of the two connections.
     *
     * @param descriptor the file descriptor, or -1
     * @param local the local address and port, or ""
     * @param remote the peer's address and port
     * @param waitingBytes bytes read but not yet forwarded
     * @param totalBytes bytes received from the peer in this session
     * @param leftMs the remaining inactivity timeout, or -1 for no limit
     */
    public record Side(
            int descriptor,
            String local,
            String remote,
            boolean secure,
            int waitingBytes,
            long totalBytes,
            long leftMs) {

        /** No connection. */
        public static final Side NONE = none(-1);

        /** Returns a side without a connection, with the remaining time of the preceding wait. */
        public static Side none(long leftMs) {
            return new Side(-1, "", "", false, 0, 0, leftMs);
        }

        /** Combines a channel's addresses with its owner's counters. */
        public static Side of(Channel channel, int waitingBytes, long totalBytes, long leftMs) {
            return new Side(
                    Addresses.descriptorOf(channel),
                    Addresses.text(channel.localAddress()),
                    Addresses.text(channel.remoteAddress()),
                    channel.pipeline().get(SslHandler.class) != null,
                    waitingBytes,
                    totalBytes,
                    leftMs);
        }
    }

    /** Takes a snapshot of a stream. Call on its loop. */
    public static SessionView of(
            Stream stream, Dispatch dispatch, Side clientSide, Side serverSide) {
        ListenerRuntime listener = stream.acceptingListener();
        return new SessionView(
                stream.metrics().requestCounter(),
                stream.timers().acceptWallUs(),
                (stream.monotonicNs() - stream.timers().acceptNs()) / NS_PER_MS,
                source(stream.client(), listener),
                listener,
                stream.backendRuntime(),
                stream.serverRuntime(),
                stream.environment().loop(),
                dispatch.state(),
                stream.metrics().retries(),
                dispatch.remainingMs(),
                http(stream),
                clientSide,
                serverSide);
    }

    private static String source(StreamConnection client, ListenerRuntime listener) {
        String address = client.sourceText();
        return address.isEmpty() ? "unix:" + listener.id() : address + ":" + client.sourcePort();
    }

    private static @Nullable Http http(Stream stream) {
        HttpHead head = stream.requestHead();
        return head == null ? null : new Http(head.method(), stream.metrics().status());
    }
}
