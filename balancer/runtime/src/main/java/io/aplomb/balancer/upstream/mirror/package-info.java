/** {@code http-request mirror}: copies of requests, for which no client ever waits. */
@NullMarked
package io.aplomb.balancer.upstream.mirror;

import org.jspecify.annotations.NullMarked;
