package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.http.Upgrades;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of {@code option close-websockets} for one tunnel. Once the server is in
 * maintenance, the client gets a Close frame between two of the server's frames, and nothing after
 * it. The client's answer reaches the server, so both see a closing handshake (RFC 6455 section 7).
 * Confined to one event loop.
 */
final class WebSocketDrain extends Deadline {
    private static final long POLL_MS = 1_000;

    /** The polls in which the current frame and the handshake must end. */
    private static final int MAX_CLOSING_POLLS = 5;

    /** A Close frame with the status 1001, "going away". */
    private static final int CLOSE_FRAME = 0x8802_03E9;

    private static final int CLOSE_OPCODE = 8;
    private static final int LENGTH_16 = 126;
    private static final int LENGTH_64 = 127;

    /**
     * The part of a frame to which the next byte belongs. A server's frames have no mask (section
     * 5.2).
     */
    private enum Part {
        OPCODE,
        LENGTH,
        EXTENDED_LENGTH,
        PAYLOAD
    }

    private final Exchange exchange;
    private final ServerRuntime server;
    private Part part = Part.OPCODE;
    private int lengthBytes;
    private long payloadBytes;
    private int closingPolls;

    /** Whether the client has been sent a Close frame, or the start of the server's own. */
    private boolean closeSent;

    private WebSocketDrain(Exchange exchange, ServerRuntime server) {
        this.exchange = exchange;
        this.server = server;
    }

    /** Starts to watch an upgraded connection. Returns null if the option does not apply to it. */
    static @Nullable WebSocketDrain start(Exchange exchange) {
        ServerRuntime server = exchange.stream().serverRuntime();
        if (server == null
                || !server.backendRuntime().part().closeWebSockets()
                || !Upgrades.isWebSocket(exchange.stream().responseBuffer())) {
            return null;
        }
        WebSocketDrain drain = new WebSocketDrain(exchange, server);
        exchange.session().loop().armIn(drain, POLL_MS);
        return drain;
    }

    /** Consumes bytes from the server, and writes those that precede the close to the client. */
    void forward(ByteBuf in, int count) {
        int passed = 0;
        while (passed < count && !isDue()) {
            if (part == Part.PAYLOAD) {
                int skipped = (int) Math.min(payloadBytes, count - passed);
                passed += skipped;
                payloadBytes -= skipped;
                part = afterHeader();
            } else {
                part = readHeader(in.getUnsignedByte(in.readerIndex() + passed));
                passed++;
            }
        }
        if (passed > 0) {
            exchange.writeToClient(in.readRetainedSlice(passed));
        }
        in.skipBytes(count - passed);
        closeIfDue();
    }

    @Override
    protected void expired(long nowMs) {
        if (closingPolls == MAX_CLOSING_POLLS) {
            exchange.shutDown(ErrorKind.SERVER_WENT_DOWN);
            return;
        }
        exchange.session().loop().armIn(this, POLL_MS);
        if (closingPolls > 0 || server.newest().inMaintenance()) {
            closingPolls++;
            closeIfDue();
            exchange.client().flush();
        }
    }

    private Part readHeader(int value) {
        if (part == Part.OPCODE) {
            closeSent |= (value & 0x0F) == CLOSE_OPCODE;
            return Part.LENGTH;
        }
        if (part == Part.LENGTH) {
            int length = value & 0x7F;
            lengthBytes =
                    switch (length) {
                        case LENGTH_16 -> Short.BYTES;
                        case LENGTH_64 -> Long.BYTES;
                        default -> 0;
                    };
            payloadBytes = lengthBytes == 0 ? length : 0;
        } else {
            payloadBytes = (payloadBytes << Byte.SIZE) | value;
            lengthBytes--;
        }
        return lengthBytes > 0 ? Part.EXTENDED_LENGTH : afterHeader();
    }

    private Part afterHeader() {
        return payloadBytes > 0 ? Part.PAYLOAD : Part.OPCODE;
    }

    private boolean isDue() {
        return closingPolls > 0 && part == Part.OPCODE;
    }

    private void closeIfDue() {
        if (isDue() && !closeSent && !exchange.server().inputEnded()) {
            closeSent = true;
            exchange.writeToClient(Unpooled.copyInt(CLOSE_FRAME));
        }
    }
}
