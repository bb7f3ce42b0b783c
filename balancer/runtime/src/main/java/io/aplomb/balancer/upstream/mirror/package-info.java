/**
 * Implementation of {@code http-request mirror}, which sends copies of requests without delaying
 * the client.
 */
@NullMarked
package io.aplomb.balancer.upstream.mirror;

import org.jspecify.annotations.NullMarked;
