package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.ActivityTracker;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.balancer.transport.Loop;
import org.jspecify.annotations.Nullable;

/** Client and server deadlines of an exchange, armed according to which side must act next. */
final class ExchangeDeadlines {

    private final Loop loop;
    private final Stream stream;
    private final ExchangeTimeouts timeouts;
    private final RequestUpload upload;
    private final ServerLease lease;
    private final Deadline deadline;

    /** Activity tracker of the tunnel, once there is one. */
    private @Nullable ActivityTracker activity;

    private long bodyWaitEndsMs;

    /**
     * Creates the deadlines.
     *
     * @param deadline the server-side deadline
     */
    ExchangeDeadlines(
            Loop loop,
            Stream stream,
            ExchangeTimeouts timeouts,
            RequestUpload upload,
            ServerLease lease,
            Deadline deadline) {
        this.loop = loop;
        this.stream = stream;
        this.timeouts = timeouts;
        this.upload = upload;
        this.lease = lease;
        this.deadline = deadline;
    }

    /** Rearms the deadlines after activity on either side. */
    void arm(ClientConnection client, ExchangeState state) {
        if (upload.isTunnel()) {
            armTunnel(client);
            return;
        }
        ServerConnection server = lease.connection();
        if (upload.isFinished() && client.isWritable()) {
            client.disarm();
        } else if (server == null || server.isWritable() || !client.isWritable()) {
            boolean overridden = !client.isWritable() && client.sendOverrideMs > 0;
            client.arm(overridden ? client.sendOverrideMs : timeouts.clientMs(client.isWritable()));
        } else {
            client.disarm();
        }
        if (state == ExchangeState.FORWARDING && !client.isWritable()) {
            loop.disarm(deadline);
        } else {
            loop.armIn(deadline, timeouts.serverMs(!upload.isFinished()));
        }
    }

    /** Sets the total time to wait for a body; 0 waits as long as data keeps arriving. */
    void startBodyWait(long timeMs) {
        bodyWaitEndsMs = timeMs > 0 ? loop.nowMs() + timeMs : Long.MAX_VALUE;
    }

    void endBodyWait() {
        loop.disarm(deadline);
    }

    void awaitRequestBody() {
        awaitBody(timeouts.clientMs(true));
    }

    void awaitResponseBody() {
        awaitBody(timeouts.serverMs());
    }

    private void awaitBody(long inactivityMs) {
        if (bodyWaitEndsMs == Long.MAX_VALUE
                || (inactivityMs > 0 && loop.nowMs() + inactivityMs < bodyWaitEndsMs)) {
            loop.armIn(deadline, inactivityMs);
        } else {
            loop.arm(deadline, bodyWaitEndsMs);
        }
    }

    /**
     * Returns the error for a server-side timeout during a transfer. {@code timeout tunnel} is
     * attributed to the client.
     */
    ErrorKind transferTimeout(ClientConnection client) {
        return upload.isTunnel() && timeouts.tunnelMs(0) > 0 && !client.inputEnded()
                ? ErrorKind.CLIENT_TIMEOUT
                : ErrorKind.SERVER_TIMEOUT;
    }

    private void armTunnel(ClientConnection client) {
        ServerConnection server = lease.connection();
        boolean serverDone = server == null || server.inputEnded();
        boolean open = !serverDone && !client.inputEnded();
        if (activity == null) {
            activity = new ActivityTracker();
        }
        if (activity.renewsClient(stream, open && client.bufferedBytes() == 0)) {
            client.arm(
                    serverDone ? timeouts.clientFinMs() : timeouts.tunnelMs(timeouts.clientMs()));
        }
        if (activity.renewsServer(stream, open && client.isWritable())) {
            loop.armIn(
                    deadline,
                    client.inputEnded()
                            ? timeouts.serverFinMs()
                            : timeouts.tunnelMs(timeouts.serverMs()));
        }
    }
}
