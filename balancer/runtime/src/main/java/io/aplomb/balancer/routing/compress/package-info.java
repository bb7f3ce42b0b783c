/**
 * Compression of responses as HAProxy does it (manual 4.2 {@code compression}): what the client
 * accepts is noted before its request goes out, the response's head decides, its body passes
 * through an encoder and goes out in chunks.
 */
@NullMarked
package io.aplomb.balancer.routing.compress;

import org.jspecify.annotations.NullMarked;
