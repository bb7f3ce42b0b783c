package io.aplomb.balancer.tls;

import io.aplomb.base.Bytes;
import java.time.Instant;
import java.util.List;

/** Source of the keys that protect session tickets (RFC 5077 section 4). Thread-safe. */
sealed interface TicketKeys permits TicketKeyFile, RotatingTicketKeys {

    /** A key name, an AES key and an HMAC key of 16 bytes each. */
    int KEY_BYTES = 48;

    /** Returns the current keys. The first encrypts; all decrypt. */
    List<Bytes> at(Instant now);
}
