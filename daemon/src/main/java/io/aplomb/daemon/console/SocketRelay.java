package io.aplomb.daemon.console;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One end of a tunnel that carries TCP connections over a pair of streams. The console uses it in
 * place of the forwarding of ssh, so that a restricted key of root needs no forwarding at all.
 * Thread-safe.
 *
 * <p>A frame has the number of its connection, a length, and that many bytes. The length {@value
 * #OPEN} opens the connection, and {@value #CLOSE} closes it.
 */
public final class SocketRelay {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.console");
    private static final int OPEN = -1;
    private static final int CLOSE = 0;
    private static final int MAX_FRAME_BYTES = 32 << 10;

    /** A browser opens six, and keeps a stream for each tab. */
    private static final int MAX_CONNECTIONS = 128;

    private final DataInputStream in;
    private final DataOutputStream out;
    private final Map<Integer, Socket> sockets = new ConcurrentHashMap<>();

    /** Creates an end on the streams that lead to the other. */
    public SocketRelay(InputStream in, OutputStream out) {
        this.in = new DataInputStream(in);
        this.out = new DataOutputStream(new BufferedOutputStream(out));
    }

    /** Sends the connections of a listener to the other end, until that ends. */
    public void forward(ServerSocket listener) throws IOException {
        Thread.startVirtualThread(() -> {
            try {
                for (int id = 0; !listener.isClosed(); id++) {
                    Socket accepted = listener.accept();
                    sockets.put(id, accepted);
                    send(id, OPEN, new byte[0]);
                    startReading(id, accepted);
                }
            } catch (IOException ended) {
                LOG.debug("The tunnel accepts no more connections.", ended);
            }
        });
        receive(Optional.empty());
    }

    /** Connects the other end's connections to one address, until that end ends. */
    public void serve(InetSocketAddress target) throws IOException {
        receive(Optional.of(target));
    }

    private void receive(Optional<InetSocketAddress> target) throws IOException {
        try {
            while (true) { // until the stream ends
                int id = in.readInt();
                int length = in.readInt();
                if (length == OPEN && target.isPresent() && !sockets.containsKey(id)) {
                    connect(id, target.get());
                } else if (length == CLOSE) {
                    close(id);
                } else if (length > 0 && length <= MAX_FRAME_BYTES) {
                    deliver(id, in.readNBytes(length));
                } else {
                    throw new IOException("the tunnel has received something other than a frame");
                }
            }
        } catch (EOFException ended) {
            LOG.debug("The other end has closed the tunnel.", ended);
        } finally {
            sockets.keySet().forEach(this::close);
        }
    }

    private void connect(int id, InetSocketAddress target) throws IOException {
        if (sockets.size() >= MAX_CONNECTIONS) {
            send(id, CLOSE, new byte[0]);
            return;
        }
        Socket socket = new Socket(target.getAddress(), target.getPort());
        sockets.put(id, socket);
        startReading(id, socket);
    }

    private void deliver(int id, byte[] bytes) {
        Socket socket = sockets.get(id);
        try {
            if (socket != null) {
                socket.getOutputStream().write(bytes);
            }
        } catch (IOException broken) {
            close(id);
        }
    }

    private void startReading(int id, Socket socket) {
        Thread.startVirtualThread(() -> {
            try {
                try {
                    socket.setTcpNoDelay(true);
                    byte[] buffer = new byte[MAX_FRAME_BYTES];
                    for (int count; (count = socket.getInputStream().read(buffer)) > 0; ) {
                        send(id, count, buffer);
                    }
                } finally {
                    close(id);
                    send(id, CLOSE, new byte[0]);
                }
            } catch (IOException ended) {
                LOG.debug("A connection of the tunnel has ended.", ended);
            }
        });
    }

    private synchronized void send(int id, int length, byte[] bytes) throws IOException {
        out.writeInt(id);
        out.writeInt(length);
        out.write(bytes, 0, Math.max(0, length));
        out.flush();
    }

    private void close(int id) {
        Socket socket = sockets.remove(id);
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException failed) {
            LOG.debug("A connection of the tunnel cannot be closed.", failed);
        }
    }
}
