package io.aplomb.cluster.heartbeat;

import io.aplomb.base.Check;
import io.aplomb.cluster.pki.NodeSubject;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A connection to another node, or to a peer that has not authenticated yet. Confined to the
 * detector thread.
 *
 * <pre>
 *  outgoing:  CONNECTING -> HANDSHAKING -> GREETING -> OPEN -> CLOSED
 *  probe:     CONNECTING -> CLOSED
 *  accepted:                HANDSHAKING -> GREETING -> OPEN -> CLOSED
 * </pre>
 */
final class Connection {

    /** State of the connection. */
    enum Stage {
        /** The TCP connection is being established. */
        CONNECTING,
        /** The TLS handshake is in progress, so the peer is not yet authenticated. */
        HANDSHAKING,
        /** The peer is authenticated, and its hello frame is awaited. */
        GREETING,
        /** Heartbeats and messages are exchanged. */
        OPEN,
        /** The connection is closed. */
        CLOSED
    }

    /** Callbacks for the events of a connection. */
    interface Owner {
        /** Called when TCP has connected. Returns the TLS channel to start, or null to close the connection. */
        @Nullable TlsChannel connected(Connection connection);

        /** Returns whether the authenticated peer is accepted. */
        boolean identified(Connection connection, NodeSubject subject);

        /** Returns the hello frame to send. */
        Frame.Hello greeting(Connection connection);

        /** Called for each received frame. The first one is a hello. */
        void received(Connection connection, Frame frame) throws IOException;

        /** Called once when the connection ends, unless {@link Connection#close} ended it. */
        void ended(Connection connection, End why, IOException cause);
    }

    /** Reason why a connection ended. */
    enum End {
        /** No process is listening at the remote address. */
        REFUSED,
        /** The connection was closed or reset remotely, or could not be established. */
        CLOSED,
        /** The peer did not use TLS with a cluster certificate, or violated the protocol. */
        GARBLED
    }

    private final Owner owner;
    private final SocketChannel channel;
    private final SelectionKey key;
    private final boolean dialled;
    private final ByteBuffer scratch;
    private final long bornNs;

    private Stage stage;
    private @Nullable TlsChannel tls;
    private @Nullable LivePeer peer;
    private int link;
    private @Nullable BeatClock beats;
    private long deadlineNs;

    /** Creates a connection. @param key a selection key without attachment, to which this connection attaches itself @param dialled whether this is an outgoing connection that is still connecting @param scratch a buffer for outgoing frames, shared by all connections */
    Connection(Owner owner, SelectionKey key, boolean dialled, ByteBuffer scratch, long bornNs) {
        this.owner = owner;
        this.key = key;
        this.channel = (SocketChannel) key.channel();
        this.dialled = dialled;
        this.scratch = scratch;
        this.bornNs = bornNs;
        this.stage = dialled ? Stage.CONNECTING : Stage.HANDSHAKING;
        key.attach(this);
        key.interestOps(dialled ? SelectionKey.OP_CONNECT : SelectionKey.OP_READ);
    }

    /** Returns whether the connection has ever reached the open state. */
    boolean isOpened() {
        return beats != null;
    }

    Stage stage() {
        return stage;
    }

    boolean isDialled() {
        return dialled;
    }

    SocketChannel channel() {
        return channel;
    }

    long bornNs() {
        return bornNs;
    }

    long deadlineNs() {
        return deadlineNs;
    }

    /** Sets the deadline for reaching the next stage. */
    void due(long atNs) {
        deadlineNs = atNs;
    }

    @Nullable LivePeer peer() {
        return peer;
    }

    int link() {
        return link;
    }

    /** Assigns the connection to a peer and a link number. */
    void belongs(LivePeer to, int number) {
        peer = to;
        link = number;
    }

    BeatClock beats() {
        return Check.present(beats, "heartbeat before the hello frame");
    }

    /** Starts TLS on an accepted connection. */
    void begin(TlsChannel channel) {
        guarded(
                () -> {
                    tls = channel;
                    channel.start(this::take);
                    advance();
                });
    }

    /** Opens the connection after the peer's hello has been accepted. */
    void open(BeatClock clock) {
        Check.state(stage == Stage.GREETING, "cannot open in stage " + stage);
        beats = clock;
        stage = Stage.OPEN;
    }

    /** Handles the readiness events of the selection key. */
    void ready() {
        guarded(
                () -> {
                    if (key.isConnectable() && stage == Stage.CONNECTING) {
                        finishConnect();
                        return;
                    }
                    TlsChannel secured = tls;
                    if (secured == null) {
                        return;
                    }
                    if (key.isWritable()) {
                        secured.flush();
                    }
                    if (key.isReadable() && !secured.read(this::take)) {
                        advance();
                        throw new ConnectionClosed();
                    }
                    advance();
                });
    }

    /** Continues after another thread has completed a handshake task. */
    void resume() {
        guarded(
                () -> {
                    if (tls != null) {
                        tls.resume(this::take);
                        advance();
                    }
                });
    }

    private void finishConnect() throws IOException {
        boolean _ = channel.finishConnect();
        stage = Stage.HANDSHAKING;
        TlsChannel secured = owner.connected(this);
        if (stage == Stage.CLOSED || secured == null) {
            close();
            return;
        }
        tls = secured;
        secured.start(this::take);
        advance();
    }

    /** Updates the stage and interest set after anything that may have completed the handshake or filled the send buffer. */
    private void advance() throws IOException {
        if (stage == Stage.HANDSHAKING && tls != null && tls.isHandshaken()) {
            if (!owner.identified(this, subject(tls))) {
                throw new LinkProtocolException("not a member");
            }
            stage = Stage.GREETING;
            send(owner.greeting(this));
        }
        updateInterest();
    }

    private static NodeSubject subject(TlsChannel tls) throws IOException {
        try {
            return NodeSubject.of((X509Certificate) tls.session().getPeerCertificates()[0]);
        } catch (CertificateException malformed) {
            throw new LinkProtocolException(String.valueOf(malformed.getMessage()));
        }
    }

    private void take(ByteBuffer plain) throws IOException {
        if (stage == Stage.HANDSHAKING) {
            advance();
        }
        while (stage != Stage.CLOSED) {
            Frame frame = FrameCodec.read(plain);
            if (frame == null) {
                return;
            }
            owner.received(this, frame);
        }
    }

    /** Returns whether a frame can be sent now without queuing behind others. */
    boolean isFree() {
        return stage == Stage.OPEN && tls != null && !tls.isPending();
    }

    /** Sends a frame, or drops it if the send buffer is full. @return whether the frame was sent */
    boolean send(Frame frame) {
        TlsChannel secured = tls;
        if (stage == Stage.CLOSED || secured == null || !secured.hasRoom()) {
            return false;
        }
        guarded(
                () -> {
                    scratch.clear();
                    FrameCodec.write(frame, scratch);
                    secured.write(scratch.flip());
                    secured.flush();
                    updateInterest();
                });
        return stage != Stage.CLOSED;
    }

    private void updateInterest() {
        if (stage != Stage.CLOSED && key.isValid()) {
            boolean waits = tls != null && tls.isPending();
            int wanted = SelectionKey.OP_READ | (waits ? SelectionKey.OP_WRITE : 0);
            if (key.interestOps() != wanted) {
                key.interestOps(wanted);
            }
        }
    }

    /** Sends the TLS close notification if possible, then closes the connection. */
    void finish() {
        if (stage == Stage.OPEN && tls != null) {
            boolean _ = tls.sayEnd();
        }
        close();
    }

    /** Closes the connection without notifying the peer or the owner. */
    void close() {
        stage = Stage.CLOSED;
        key.cancel();
        try {
            channel.close();
        } catch (IOException gone) {
            // The descriptor is released even if close(2) fails.
            return;
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    private void guarded(Step step) {
        if (stage == Stage.CLOSED) {
            return;
        }
        try {
            step.run();
        } catch (ConnectException refused) {
            end(End.REFUSED, refused);
        } catch (LinkProtocolException | SSLException garbled) {
            end(End.GARBLED, garbled);
        } catch (IOException broken) {
            end(End.CLOSED, broken);
        }
    }

    private void end(End why, IOException cause) {
        if (stage != Stage.CLOSED) {
            Stage was = stage;
            if (stage == Stage.HANDSHAKING && tls != null) {
                boolean _ = tls.sayEnd();
            }
            close();
            owner.ended(this, was == Stage.CONNECTING ? why : later(why), cause);
        }
    }

    /** Maps the reason for an established connection. A reset may look like a refusal, but the peer was listening. */
    private static End later(End why) {
        return why == End.REFUSED ? End.CLOSED : why;
    }

    /** Signals that the peer closed the connection. */
    private static final class ConnectionClosed extends IOException {
        private static final long serialVersionUID = 1;

        ConnectionClosed() {
            super("closed by the peer");
        }
    }
}
