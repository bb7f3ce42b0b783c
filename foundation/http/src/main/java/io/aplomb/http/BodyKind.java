package io.aplomb.http;

/** Framing of a message body, which determines where it ends (RFC 9112 section 6.3). */
public enum BodyKind {
    /** No body follows the head. */
    NONE,
    /** Content-Length gives the number of bytes. */
    LENGTH,
    /** Chunks, then trailers: RFC 9112 section 7.1. */
    CHUNKED,
    /** A response body that ends when the server closes the connection. */
    UNTIL_CLOSE,
    /** Opaque bytes in both directions, after a 101 response or a 2xx response to CONNECT. */
    TUNNEL
}
