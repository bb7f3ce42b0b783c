package io.aplomb.daemon.rpc;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.join.HostChannel;
import io.aplomb.cluster.join.HostReply;
import io.aplomb.cluster.join.HostRequest;
import io.aplomb.daemon.cache.Peers;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.CallFailedException.Code;
import io.aplomb.host.time.SystemClock;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A persistent connection to the services of another daemon. It carries one request at a time, and
 * any thread may close it.
 *
 * <p>A request is sent at most once, because its handler may have run even if no response arrives.
 */
final class MachineConnection implements Peers.Connection {
    /** A daemon takes longer than this to restart, and periodic requests are more frequent. */
    private static final Duration TEST_AFTER_IDLE = Duration.ofMillis(1_500);

    private final Connector connector;
    private final Duration testAfterIdle;
    private final Duration timeout;
    private volatile @Nullable HostChannel channel;
    private volatile long answeredMs;

    /** Means of reaching a machine. */
    interface Connector {
        /** Opens a connection, or returns null if this machine does not know the other. */
        @Nullable HostChannel open() throws IOException, CommandFailure;

        /** Sends a request through a third machine. */
        String relayed(Call request) throws IOException;
    }

    MachineConnection(Connector connector, Duration timeout) {
        this(connector, timeout, TEST_AFTER_IDLE);
    }

    MachineConnection(Connector connector, Duration timeout, Duration testAfterIdle) {
        this.connector = connector;
        this.testAfterIdle = testAfterIdle;
        this.timeout = timeout;
    }

    @Override
    public String send(Call request) throws IOException {
        try {
            return fetch(request);
        } catch (CallFailedException failed) {
            throw failed;
        } catch (CommandFailure unreachable) {
            throw new CallFailedException(Code.UNAVAILABLE, unreachable.reason(), unreachable);
        } catch (IOException unreachable) {
            throw new CallFailedException(
                    Code.UNAVAILABLE, String.valueOf(unreachable.getMessage()), unreachable);
        }
    }

    /** Sends a request on the existing connection, or on a new one if the peer has closed it. */
    private String fetch(Call request) throws IOException, CommandFailure {
        HostChannel open = channel;
        if (open == null || !isUsable(open)) {
            open = connector.open();
            if (open == null) {
                return connector.relayed(request);
            }
            channel = open;
        }
        return exchange(open, new HostRequest.Invoke(request)).response();
    }

    /** Tests an idle connection with a request that has no effect, and closes it if that fails. */
    private boolean isUsable(HostChannel open) {
        try {
            return SystemClock.nowMs() - answeredMs < testAfterIdle.toMillis()
                    || !(exchange(open, new HostRequest.Status()) instanceof HostReply.Refused);
        } catch (IOException _) {
            return false;
        }
    }

    private HostReply exchange(HostChannel open, HostRequest request) throws IOException {
        try {
            HostReply reply = open.call(request, timeout);
            answeredMs = SystemClock.nowMs();
            if (reply instanceof HostReply.Refused) {
                close(); // the certificate of this connection may have been replaced
            }
            return reply;
        } catch (IOException failed) {
            close();
            throw failed;
        }
    }

    @Override
    public void close() throws IOException {
        HostChannel open = channel;
        channel = null;
        if (open != null) {
            open.close();
        }
    }
}
