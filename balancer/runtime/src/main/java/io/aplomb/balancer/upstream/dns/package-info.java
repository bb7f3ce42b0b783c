/**
 * Runtime resolution of server names (manual 5.3). The resolution state and the address assignment
 * perform no I/O; {@link io.aplomb.balancer.upstream.dns.NameWatch} sends the queries and applies
 * the results.
 */
@NullMarked
package io.aplomb.balancer.upstream.dns;

import org.jspecify.annotations.NullMarked;
