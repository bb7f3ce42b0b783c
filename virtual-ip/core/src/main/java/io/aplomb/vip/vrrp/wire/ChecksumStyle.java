package io.aplomb.vip.vrrp.wire;

/**
 * Coverage of the checksum of a version 3 advert over IPv4. Three interpretations are in use, and a
 * router discards adverts that use another one. Version 2 always covers only the message, and IPv6
 * always includes the pseudo-header.
 */
public enum ChecksumStyle {
    /** The message only: RFC 9568 section 5.2.8, keepalived's {@code v3_checksum_as_v2}, Cisco. */
    MESSAGE,
    /**
     * Includes a pseudo-header. This is how keepalived (by default) and others interpret RFC 5798.
     */
    PSEUDO_HEADER,
    /**
     * Includes a pseudo-header with the multicast group as destination, even for unicast:
     * keepalived up to 1.3.6, and its {@code old_unicast_checksum}.
     */
    PSEUDO_HEADER_OF_GROUP
}
