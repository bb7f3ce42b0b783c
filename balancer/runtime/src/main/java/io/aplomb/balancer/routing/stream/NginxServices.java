package io.aplomb.balancer.routing.stream;

/** The process-wide state that requests under an nginx configuration use. Thread-safe. */
public interface NginxServices {
    /** Writes a message of a syslog severity to the error logs of a request. Does not block. */
    void logError(Stream stream, NginxRequest request, int level, String message);

    /** Returns the state of the {@code limit_req} zones, which survives reloads. */
    RequestRates rates();

    /** Returns the next value of {@code $connection}. */
    long nextConnectionNumber();
}
