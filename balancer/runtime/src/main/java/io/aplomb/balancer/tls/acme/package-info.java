/**
 * Certificates from an authority that gives them out by itself (RFC 8555): asked for when there is
 * none, renewed long before the end. The protocol is acme4j's; when to ask is decided here.
 */
@NullMarked
package io.aplomb.balancer.tls.acme;

import org.jspecify.annotations.NullMarked;
