/**
 * Small interfaces through which expressions read the state of connections, proxies and the
 * process. The data path implements them per stream, and tests use fakes. An absent value is null
 * (or -1 where documented), and the fetch that needs it fails rather than returning a default.
 */
@NullMarked
package io.aplomb.balancer.expr.facts;

import org.jspecify.annotations.NullMarked;
