package io.aplomb.balancer.engine;

import io.aplomb.api.event.EventSink;
import io.aplomb.balancer.transport.Transport;

/**
 * Options that the command line adds to a configuration.
 *
 * @param loops the number of event loops; 0 uses {@code nbthread}, or else one per processor
 * @param version the version shown in statistics and by the runtime socket
 * @param events receives server and request events
 */
public record ServerOptions(int loops, Transport transport, String version, EventSink events) {}
