package io.aplomb.base.hash;

import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * The 32-bit hash functions that HAProxy uses for load balancing ({@code hash-type}) and as
 * converters. Results are identical to HAProxy's and unsigned, from 0 to 2^32-1.
 */
public enum KeyHash {
    /** Hash function of the sdbm database. */
    SDBM {
        @Override
        public long hash(byte[] key) {
            int hash = 0;
            for (byte b : key) {
                hash = (b & 0xFF) + (hash << 6) + (hash << 16) - hash;
            }
            return hash & UNSIGNED;
        }
    },
    /** Daniel Bernstein's "times 33" hash function. */
    DJB2 {
        @Override
        public long hash(byte[] key) {
            int hash = 5381;
            for (byte b : key) {
                hash = (hash << 5) + hash + (b & 0xFF);
            }
            return hash & UNSIGNED;
        }
    },
    /** Willy Tarreau's hash function for HAProxy. */
    WT6 {
        @Override
        public long hash(byte[] key) {
            int first = 0xA53C965A;
            int second = 0x5CA6953A;
            int firstStep = 6;
            int secondStep = 18;
            for (byte b : key) {
                int value = b & 0xFF;
                first = ~(first ^ value);
                second = ~(second + value);
                int rotated = Integer.rotateLeft(second, firstStep);
                second = Integer.rotateLeft(first, secondStep);
                first = rotated;
                int steps = ((first >>> 16) ^ second) & 0xFFFF;
                firstStep = steps & 0x1F;
                secondStep = steps >>> 11;
            }
            return (first ^ second) & UNSIGNED;
        }
    },
    /** CRC-32 as used by Ethernet, gzip and PNG. */
    CRC32 {
        @Override
        public long hash(byte[] key) {
            return checksum(new CRC32(), key);
        }
    },
    /** CRC-32 with the Castagnoli polynomial (RFC 4960 appendix B). */
    CRC32C {
        @Override
        public long hash(byte[] key) {
            return checksum(new CRC32C(), key);
        }
    };

    private static final long UNSIGNED = 0xFFFF_FFFFL;

    /** Returns the hash of the key. */
    public abstract long hash(byte[] key);

    /** Returns the hash of the key, mixed by {@link #avalanche(long)}. */
    public long avalancheHash(byte[] key) {
        return avalanche(hash(key));
    }

    /**
     * Mixes a 32-bit number as HAProxy does: applies Bob Jenkins' full avalanche
     * (burtleburtle.net/bob/hash/integer.html), then multiplies by a large prime.
     */
    public static long avalanche(long number) {
        int a = (int) number;
        a = a + 0x7ED55D16 + (a << 12);
        a = (a ^ 0xC761C23C) ^ (a >>> 19);
        a = a + 0x165667B1 + (a << 5);
        a = (a + 0xD3A2646C) ^ (a << 9);
        a = a + 0xFD7046C5 + (a << 3);
        a = (a ^ 0xB55A4F09) ^ (a >>> 16);
        return (a * 3221225473L) & UNSIGNED;
    }

    private static long checksum(Checksum sum, byte[] key) {
        sum.update(key, 0, key.length);
        return sum.getValue();
    }
}
