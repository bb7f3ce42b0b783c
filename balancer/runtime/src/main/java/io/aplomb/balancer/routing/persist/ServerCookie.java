package io.aplomb.balancer.routing.persist;

import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.base.hash.XxHash;
import io.aplomb.base.net.IpAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The value that identifies a server in the persistence cookie. */
public final class ServerCookie {

    private ServerCookie() {}

    /**
     * Returns the configured value, or with {@code dynamic} one derived from the address; null if
     * there is none.
     */
    public static @Nullable String of(ServerRuntime server) {
        String configured = server.config().cookie();
        String key = server.backendRuntime().dynamicCookies().key();
        return configured != null || key == null ? configured : dynamic(server, key);
    }

    /** Returns the server with the given value, preferring usable ones, or null. */
    static @Nullable ServerRuntime find(BackendRuntime backend, String value, boolean evenIfDown) {
        ServerRuntime found = null;
        for (ServerRuntime server : backend.servers()) {
            if (value.equals(of(server))) {
                if (evenIfDown || server.isUp()) {
                    return server;
                }
                found = found == null ? server : found;
            }
        }
        return found;
    }

    /** Hashes the key, the address and the port (manual 4.2, "dynamic-cookie-key"). */
    private static @Nullable String dynamic(ServerRuntime server, String key) {
        IpAddress address = server.address();
        if (address == null) {
            return null;
        }
        // The key holds raw bytes if it came from a file, and decoded text if it came from the
        // runtime socket.
        byte[] keyBytes = ByteStrings.decodeUtf8(key).getBytes(StandardCharsets.UTF_8);
        byte[] addressBytes = address.toBytes();
        ByteBuffer input =
                ByteBuffer.allocate(keyBytes.length + addressBytes.length + Integer.BYTES)
                        .order(ByteOrder.BIG_ENDIAN)
                        .put(keyBytes)
                        .put(addressBytes)
                        .putInt(server.port());
        return String.format("%016x", XxHash.hash64(input.array(), 0));
    }
}
