package io.aplomb.balancer.upstream.dns;

import io.aplomb.base.net.IpAddress;

/**
 * Where a server can be.
 *
 * @param port 0 for the one of the server's line
 */
record Spot(IpAddress address, int port) {}
