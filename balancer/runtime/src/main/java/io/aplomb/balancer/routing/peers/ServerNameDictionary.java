package io.aplomb.balancer.routing.peers;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Per-connection dictionary of server names. Each name is sent once and then referred to by number.
 *
 * <p>Each side caches the most recent names from the other. The protocol document does not cover
 * this; HAProxy's {@code src/peers.c} calls it the dictionary cache.
 */
final class ServerNameDictionary {

    /** Both sides rely on this size. */
    private static final int CAPACITY = 128;

    private final Map<String, Integer> sentIds = new HashMap<>();
    private final @Nullable String[] sent = new String[CAPACITY];
    private final @Nullable String[] received = new String[CAPACITY];
    private int nextSlot;

    void write(ByteBuf out, @Nullable String name) {
        if (name == null) {
            Varint.write(out, 0);
            return;
        }
        ByteBuf content = Unpooled.buffer();
        Integer known = sentIds.get(name);
        Varint.write(content, known == null ? register(name) : known);
        if (known == null) {
            MessageWriter.text(content, name);
        }
        Varint.write(out, content.readableBytes());
        out.writeBytes(content);
    }

    private int register(String name) {
        String evicted = sent[nextSlot];
        if (evicted != null) {
            sentIds.remove(evicted);
        }
        sent[nextSlot] = name;
        int number = nextSlot + 1;
        sentIds.put(name, number);
        nextSlot = number % CAPACITY;
        return number;
    }

    /** Decodes a name. Returns null if there is none. */
    @Nullable String read(ByteBuf in) throws PeerProtocolException {
        int length = Varint.readInt(in, MessageReader.MAX_CONTENT);
        if (length == 0) {
            return null;
        }
        if (in.readableBytes() < length) {
            throw PeerProtocolException.malformed("message truncated inside a server name");
        }
        ByteBuf content = in.readSlice(length);
        int number = Varint.readInt(content, CAPACITY);
        if (number == 0) {
            throw PeerProtocolException.malformed("server name with dictionary id 0");
        }
        if (content.isReadable()) {
            received[number - 1] = MessageReader.text(content);
        }
        return received[number - 1];
    }
}
