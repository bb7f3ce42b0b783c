package io.aplomb.balancer.tls;

import io.aplomb.base.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last three keys of a {@code tls-ticket-keys} file (manual 5.1). The middle key encrypts, so
 * that all machines can receive the newest before any uses it.
 */
final class TicketKeyFile implements TicketKeys {

    private static final int KEPT = 3;
    private static final int LONG_KEY_BYTES = 80;

    private final String name;
    private volatile List<Bytes> keys;

    TicketKeyFile(String name) throws IOException, GeneralSecurityException {
        this.name = name;
        List<Bytes> all = new ArrayList<>();
        for (String line :
                StartupFiles.text(Path.of(name), StandardCharsets.US_ASCII)
                        .strip()
                        .lines()
                        .toList()) {
            Bytes key = decode(line.strip());
            if (key == null
                    || (key.length() != KEY_BYTES && key.length() != LONG_KEY_BYTES)
                    || (!all.isEmpty() && key.length() != all.getFirst().length())) {
                throw new GeneralSecurityException(
                        "%s:%d: ticket keys are all of 48 or all of 80 bytes, in base64"
                                .formatted(name, all.size() + 1));
            }
            all.add(key);
        }
        if (all.size() < KEPT) {
            throw new GeneralSecurityException(
                    name + " needs at least 3 keys; make each with: openssl rand -base64 48");
        }
        keys = List.copyOf(all.subList(all.size() - KEPT, all.size()));
    }

    /** Decodes a key, or returns null if it is not valid base64. */
    static @Nullable Bytes decode(String base64) {
        try {
            return Bytes.of(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    String name() {
        return name;
    }

    /** Returns the keys, oldest first. */
    List<Bytes> keys() {
        return keys;
    }

    /** Adds a new key and drops the oldest. Returns false if its size differs from the others. */
    synchronized boolean rotate(Bytes key) {
        if (key.length() != keys.getFirst().length()) {
            return false;
        }
        keys = List.of(keys.get(1), keys.get(2), key);
        return true;
    }

    @Override
    public List<Bytes> at(Instant now) {
        List<Bytes> ring = keys;
        return List.of(ring.get(1), ring.get(2), ring.get(0));
    }
}
