/**
 * Immutable, syntax-independent model of a keepalived configuration: virtual routers, tracked
 * items, notifications and virtual servers.
 *
 * <p>Inheritance is resolved: an instance holds its effective values, whether they were set in the
 * instance or in {@code global_defs}. Durations are in nanoseconds, in components named {@code
 * ...Ns}. A component is {@code @Nullable} if it is optional and no default value is equivalent to
 * omitting it.
 */
@NullMarked
package io.aplomb.vip.model;

import org.jspecify.annotations.NullMarked;
