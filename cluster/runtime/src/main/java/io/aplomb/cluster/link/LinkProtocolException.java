package io.aplomb.cluster.link;

import java.io.IOException;

/** Thrown when data received on a link violates the protocol. */
final class LinkProtocolException extends IOException {
    private static final long serialVersionUID = 1;

    LinkProtocolException(String message) {
        super(message);
    }
}
