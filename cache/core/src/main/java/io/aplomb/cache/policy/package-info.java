/**
 * The interface between the cache's state machines and a configuration language, which decides at
 * each step. The steps are those of Varnish.
 */
@NullMarked
package io.aplomb.cache.policy;

import org.jspecify.annotations.NullMarked;
