package io.aplomb.balancer.upstream.dns;

import io.aplomb.base.net.IpAddress;

/**
 * An address that can be assigned to a server.
 *
 * @param port 0 for the server's configured port
 */
record ResolvedEndpoint(IpAddress address, int port) {}
