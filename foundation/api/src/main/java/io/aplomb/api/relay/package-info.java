/** The interfaces between the load balancer and a protocol whose sessions can change servers. */
@NullMarked
package io.aplomb.api.relay;

import org.jspecify.annotations.NullMarked;
