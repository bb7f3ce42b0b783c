/** Tests of the load balancer and the cache as separate processes. */
@NullMarked
package io.aplomb.system.balancer;

import org.jspecify.annotations.NullMarked;
