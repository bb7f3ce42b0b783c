/** The names a configuration uses, prepared once for the data path. */
@NullMarked
package io.aplomb.balancer.state.names;

import org.jspecify.annotations.NullMarked;
