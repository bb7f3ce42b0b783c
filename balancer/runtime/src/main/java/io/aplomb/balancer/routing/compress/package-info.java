/**
 * Response compression compatible with HAProxy (manual 4.2, {@code compression}). The coding is
 * negotiated before the request is forwarded, the response head determines whether to compress, and
 * the encoded body is sent in chunks.
 */
@NullMarked
package io.aplomb.balancer.routing.compress;

import org.jspecify.annotations.NullMarked;
