package io.aplomb.balancer.tls;

import io.aplomb.base.Bytes;
import java.time.Instant;
import java.util.List;

/** The keys that protect session tickets (RFC 5077 section 4). Any thread. */
sealed interface TicketKeys permits TicketKeyFile, RotatingTicketKeys {

    /** A name, a key for AES and a key for HMAC, of 16 bytes each. */
    int KEY_BYTES = 48;

    /** The keys in force: the first encrypts, all decrypt. */
    List<Bytes> at(Instant now);
}
