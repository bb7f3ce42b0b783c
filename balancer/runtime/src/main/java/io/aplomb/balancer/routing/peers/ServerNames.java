package io.aplomb.balancer.routing.peers;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Names of servers on one connection: each is said once and is a number from then on.
 *
 * <p>Each side remembers the last names the other one said. The protocol document has none of this;
 * HAProxy's {@code src/peers.c} calls it the dictionary cache.
 */
final class ServerNames {

    /** Both sides count on this size. */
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

    /** The name, or null if there is none. */
    @Nullable String read(ByteBuf in) throws PeerFault {
        int length = Varint.readInt(in, MessageReader.MAX_CONTENT);
        if (length == 0) {
            return null;
        }
        if (in.readableBytes() < length) {
            throw PeerFault.malformed("a message that ends within a name");
        }
        ByteBuf content = in.readSlice(length);
        int number = Varint.readInt(content, REMEMBERED);
        if (number == 0) {
            throw PeerFault.malformed("a name with the number 0");
        }
        if (content.isReadable()) {
            heard[number - 1] = MessageReader.text(content);
        }
        return heard[number - 1];
    }
}
