package io.aplomb.daemon.rpc;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.join.EnrolChannel;
import io.aplomb.cluster.join.EnrolRequest;
import io.aplomb.daemon.cache.Peers;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.CallFailedException.Code;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A persistent connection to the services of another daemon. It carries one request at a time, and
 * any thread may close it.
 */
final class MachineConnection implements Peers.Connection {
    private final Connector connector;
    private final Duration timeout;
    private volatile @Nullable EnrolChannel channel;

    /** Means of reaching a machine. */
    interface Connector {
        /** Opens a connection, or returns null if this machine does not know the other. */
        @Nullable EnrolChannel open() throws IOException, CommandFailure;

        /** Sends a request through a third machine. */
        String relayed(Call request) throws IOException;
    }

    MachineConnection(Connector connector, Duration timeout) {
        this.connector = connector;
        this.timeout = timeout;
    }

    @Override
    public String send(Call request) throws IOException {
        try {
            return fetch(request);
        } catch (CallFailedException failed) {
            throw failed;
        } catch (IOException | CommandFailure unreachable) {
            throw new CallFailedException(
                    Code.UNAVAILABLE, String.valueOf(unreachable.getMessage()), unreachable);
        }
    }

    /** Sends a request on the existing connection, or on a new one if the peer has closed it. */
    private String fetch(Call request) throws IOException, CommandFailure {
        EnrolChannel known = channel;
        if (known != null) {
            try {
                return fetch(known, request);
            } catch (IOException closed) {
                drop(known);
            }
        }
        EnrolChannel opened = connector.open();
        if (opened == null) {
            return connector.relayed(request);
        }
        channel = opened;
        try {
            return fetch(opened, request);
        } catch (IOException failed) {
            drop(opened);
            throw failed;
        }
    }

    private void drop(EnrolChannel closed) throws IOException {
        channel = null;
        closed.close();
    }

    private String fetch(EnrolChannel channel, Call request) throws IOException {
        return channel.call(new EnrolRequest.Invoke(request), timeout).response();
    }

    @Override
    public void close() throws IOException {
        EnrolChannel open = channel;
        if (open != null) {
            open.close();
        }
    }
}
