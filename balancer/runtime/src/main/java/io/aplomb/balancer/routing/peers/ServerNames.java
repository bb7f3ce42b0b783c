package io.aplomb.balancer.routing.peers;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Per-connection dictionary of server names. Each name is sent once and then referred to by number. <p>Each side caches the most recent names from the other. The protocol document does not cover this; HAProxy's {@code src/peers.c} calls it the dictionary cache. */
final class ServerNames {

    /** Both sides rely on this size. */
    private static final int REMEMBERED = 128;

    private final Map<String, Integer> saidNumbers = new HashMap<>();
    private final @Nullable String[] said = new String[REMEMBERED];
    private final @Nullable String[] heard = new String[REMEMBERED];
    private int nextSaid;

    void write(ByteBuf out, @Nullable String name) {
        if (name == null) {
            Varint.write(out, 0);
            return;
        }
        ByteBuf content = Unpooled.buffer();
        Integer known = saidNumbers.get(name);
        Varint.write(content, known == null ? remember(name) : known);
        if (known == null) {
            MessageWriter.text(content, name);
        }
        Varint.write(out, content.readableBytes());
        out.writeBytes(content);
    }

    private int remember(String name) {
        String former = said[nextSaid];
        if (former != null) {
            saidNumbers.remove(former);
        }
        said[nextSaid] = name;
        int number = nextSaid + 1;
        saidNumbers.put(name, number);
        nextSaid = number % REMEMBERED;
        return number;
    }

    /** Decodes a name. Returns null if there is none. */
    @Nullable String read(ByteBuf in) throws PeerFault {
        int length = Varint.readInt(in, MessageReader.MAX_CONTENT);
        if (length == 0) {
            return null;
        }
        if (in.readableBytes() < length) {
            throw PeerFault.malformed("message truncated inside a server name");
        }
        ByteBuf content = in.readSlice(length);
        int number = Varint.readInt(content, REMEMBERED);
        if (number == 0) {
            throw PeerFault.malformed("server name with dictionary id 0");
        }
        if (content.isReadable()) {
            heard[number - 1] = MessageReader.text(content);
        }
        return heard[number - 1];
    }
}
