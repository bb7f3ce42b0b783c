package io.aplomb.balancer.expr.facts;

import io.aplomb.base.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Lists from a ClientHello in wire format, without their length prefixes (RFC 8446 section 4.1.2).
 *
 * @param version {@code legacy_version}: 0x0303 for TLS 1.2 and 1.3
 * @param ciphersHash XXH64 of all cipher suites, including those lost to truncation
 * @param extensions the extension types
 */
public record ClientHelloFields(
        int version,
        long ciphersHash,
        Bytes ciphers,
        Bytes extensions,
        Bytes groups,
        Bytes pointFormats,
        Bytes versions,
        Bytes signatures) {

    /**
     * Returns a copy truncated to fit {@code tune.ssl.capture-buffer-size}. The lists fill the
     * buffer in order.
     */
    public ClientHelloFields truncatedTo(int capacityBytes) {
        int left = capacityBytes;
        List<Bytes> kept = new ArrayList<>();
        for (Bytes list :
                List.of(ciphers, extensions, groups, pointFormats, versions, signatures)) {
            int length = Math.min(left, list.length());
            kept.add(Bytes.of(Arrays.copyOf(list.toArray(), length)));
            left -= length;
        }
        return new ClientHelloFields(
                version,
                ciphersHash,
                kept.get(0),
                kept.get(1),
                kept.get(2),
                kept.get(3),
                kept.get(4),
                kept.get(5));
    }

    /** Returns the 16-bit values in one of the lists. */
    public static IntStream codes(Bytes list) {
        return IntStream.range(0, list.length() / 2)
                .map(index -> (list.at(2 * index) & 0xFF) << 8 | (list.at(2 * index + 1) & 0xFF));
    }
}
