/**
 * What stays root beside a proxy with a {@code user}, and how the proxy asks it: docs/process.md.
 */
@NullMarked
package io.aplomb.balancer.service.privsep;

import org.jspecify.annotations.NullMarked;
