/** Replays recordings of HAProxy 2.6 against Aplomb's rules, local responses and persistence. */
@NullMarked
package io.aplomb.balancer.engine.recorded;

import org.jspecify.annotations.NullMarked;
