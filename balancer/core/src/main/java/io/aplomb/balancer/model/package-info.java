/**
 * Immutable model of a proxy configuration (frontends, backends, servers and rules), independent of
 * the source language.
 *
 * <p>Components named {@code ...Ms} are durations in milliseconds, where 0 means "no limit" as in
 * HAProxy. Sizes are in bytes. A component is {@code @Nullable} if the configuration may omit it
 * and no default value is equivalent.
 */
@NullMarked
package io.aplomb.balancer.model;

import org.jspecify.annotations.NullMarked;
