/** From the tree to what a proxy does. */
@NullMarked
package io.aplomb.balancer.nginx.compile;

import org.jspecify.annotations.NullMarked;
