package io.aplomb.vip.vrrp.wire;

/**
 * Authentication of version 2 adverts. RFC 3768 removed it because the clear-text password only
 * guards against misconfiguration, but keepalived configurations use it widely. Version 3 has none.
 */
public sealed interface Authentication {

    /** No authentication; type 0. */
    None NONE = new None();

    /** Size of the authentication data field (RFC 2338 section 5.3.10). */
    int DATA_BYTES = 8;

    /** Returns the value of the Auth Type field. */
    int type();

    /** Returns the authentication data as one big-endian number. */
    long data();

    /** Type 0; the field is zero when sent, ignored when received. */
    record None() implements Authentication {
        @Override
        public int type() {
            return 0;
        }

        @Override
        public long data() {
            return 0;
        }
    }

    /**
     * Clear-text password, keepalived's {@code auth_type PASS}; type 1.
     *
     * @param data the password bytes, padded with trailing zeros
     */
    record Password(long data) implements Authentication {
        @Override
        public int type() {
            return 1;
        }

        /** Keeps the password out of logs. */
        @Override
        public String toString() {
            return "Password";
        }
    }

    /** Returns a password made of the first eight bytes, truncating as keepalived does. */
    static Password password(byte[] bytes) {
        long data = 0;
        for (int i = 0; i < DATA_BYTES; i++) {
            data = data << 8 | (i < bytes.length ? bytes[i] & 0xFF : 0);
        }
        return new Password(data);
    }
}
