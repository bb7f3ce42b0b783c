/** The load balancing subset of nginx's configuration language. */
@NullMarked
package io.aplomb.balancer.nginx;

import org.jspecify.annotations.NullMarked;
