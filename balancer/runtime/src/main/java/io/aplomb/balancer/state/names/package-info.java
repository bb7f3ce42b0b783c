/** Names from the configuration, parsed once for use on the data path. */
@NullMarked
package io.aplomb.balancer.state.names;

import org.jspecify.annotations.NullMarked;
