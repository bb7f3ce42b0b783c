package io.aplomb.cache.policy;

/** The settings of a client's connection that a policy may change. Confined to its event loop. */
public interface ClientSession {
    /** Ignores all changes. */
    ClientSession NONE = (_, _) -> {};

    /** A setting, which lasts until the connection ends. */
    enum Setting {
        /** The wait for the next HTTP/1 request, in milliseconds. */
        IDLE_TIMEOUT,
        /** The wait for the client to take more of a response, in milliseconds. */
        SEND_TIMEOUT,
        /** The type of service or the traffic class of the packets. */
        TRAFFIC_CLASS
    }

    void set(Setting setting, long value);
}
