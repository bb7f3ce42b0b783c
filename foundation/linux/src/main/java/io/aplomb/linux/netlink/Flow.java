package io.aplomb.linux.netlink;

import io.aplomb.base.net.IpAddress;

/**
 * Connection tracking entry: the original destination and the reply source, which differ if the
 * destination was translated.
 *
 * @param protocol the IP protocol number
 */
public record Flow(
        int protocol,
        IpAddress destination,
        int destinationPort,
        IpAddress replySource,
        int replySourcePort) {}
