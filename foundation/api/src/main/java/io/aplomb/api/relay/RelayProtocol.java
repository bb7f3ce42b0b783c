package io.aplomb.api.relay;

/** A protocol whose sessions can change servers. It is declared as a service. Thread-safe. */
public interface RelayProtocol {
    /**
     * Returns the state machine for a new client connection.
     *
     * @param secure whether the client may use TLS, and each server must prove that its certificate
     *     is its own
     */
    Relay open(RelayEffects effects, boolean secure);

    /** Returns the bytes that ask a server for TLS, before the handshake. */
    byte[] tlsRequest();

    /** Returns the one byte with which a server agrees to TLS. */
    byte tlsAccepted();
}
