/**
 * Names of servers looked up while the program runs (manual 5.3): what is known of names and who
 * gets which address is pure, {@link io.aplomb.balancer.upstream.dns.NameWatch} asks and applies.
 */
@NullMarked
package io.aplomb.balancer.upstream.dns;

import org.jspecify.annotations.NullMarked;
