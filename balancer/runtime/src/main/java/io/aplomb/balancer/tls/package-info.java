/**
 * TLS towards clients and servers: loading PEM files, selecting certificates by server name, and
 * handshake details for expressions. BoringSSL implements the protocol through netty-tcnative; the
 * JDK is the fallback if that library does not load.
 */
@NullMarked
package io.aplomb.balancer.tls;

import org.jspecify.annotations.NullMarked;
