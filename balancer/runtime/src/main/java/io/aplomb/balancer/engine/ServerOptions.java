package io.aplomb.balancer.engine;

import io.aplomb.api.event.EventSink;
import io.aplomb.balancer.transport.Transport;

/**
 * What the command line adds to a configuration.
 *
 * @param loops event loops, 0 for {@code nbthread} or else one per processor
 * @param version shown in statistics and by the runtime socket
 * @param news is told what happens to servers and requests
 */
public record ServerOptions(int loops, Transport transport, String version, EventSink news) {}
