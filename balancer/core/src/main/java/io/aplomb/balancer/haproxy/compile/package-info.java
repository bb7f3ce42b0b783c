/**
 * Compiler from the syntax tree of {@code haproxy.cfg} to the immutable model. One handler per
 * directive fills mutable drafts, which are validated together and then converted to records. It
 * performs no file I/O itself and keeps no state between loads.
 */
@NullMarked
package io.aplomb.balancer.haproxy.compile;

import org.jspecify.annotations.NullMarked;
