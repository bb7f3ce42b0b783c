/**
 * Automatic certificate issuance through ACME (RFC 8555). A certificate is ordered when it is
 * missing and renewed well before it expires. The acme4j library implements the protocol; this
 * package does the scheduling.
 */
@NullMarked
package io.aplomb.balancer.tls.acme;

import org.jspecify.annotations.NullMarked;
