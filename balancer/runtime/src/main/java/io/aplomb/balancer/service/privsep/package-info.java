/**
 * Privilege separation: the process that remains root beside a proxy with a {@code user} setting,
 * and the proxy's client for it. See docs/guides/process.md.
 */
@NullMarked
package io.aplomb.balancer.service.privsep;

import org.jspecify.annotations.NullMarked;
