/**
 * Encoding, parsing and validation of VRRP advertisements according to RFC 9568 and RFC 3768, with
 * keepalived's variations.
 */
@NullMarked
package io.aplomb.vip.vrrp.wire;

import org.jspecify.annotations.NullMarked;
