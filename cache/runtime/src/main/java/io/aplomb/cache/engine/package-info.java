/** The state machines of requests and fetches, which run a policy on a store. */
@NullMarked
package io.aplomb.cache.engine;

import org.jspecify.annotations.NullMarked;
