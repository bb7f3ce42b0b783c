package io.aplomb.daemon;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.join.EnrolChannel;
import io.aplomb.cluster.join.EnrolReply;
import io.aplomb.cluster.join.EnrolRequest;
import io.aplomb.daemon.cache.Peers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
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
        String relayed(List<String> request) throws IOException;
    }

    MachineConnection(Connector connector, Duration timeout) {
        this.connector = connector;
        this.timeout = timeout;
    }

    @Override
    public String call(List<String> request) throws IOException {
        try {
            return fetch(request);
        } catch (CommandFailure unreachable) {
            throw new IOException(unreachable.getMessage(), unreachable);
        }
    }

    /** Sends a request on the existing connection, or on a new one if the peer has closed it. */
    private String fetch(List<String> request) throws IOException, CommandFailure {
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

    private String fetch(EnrolChannel channel, List<String> request) throws IOException {
        return switch (channel.call(new EnrolRequest.Forward(request), timeout)) {
            case EnrolReply.Output output when output.exit() == 0 -> output.output();
            case EnrolReply.Output output -> throw new IOException(output.errors());
            case EnrolReply.Refused refused -> throw new IOException(refused.reason());
            case EnrolReply.Status _, EnrolReply.Key _, EnrolReply.Done _ ->
                    throw new IOException("unexpected reply type");
        };
    }

    @Override
    public void close() throws IOException {
        EnrolChannel open = channel;
        if (open != null) {
            open.close();
        }
    }
}
