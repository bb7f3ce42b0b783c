/** The HTTP endpoints from which an external load balancer learns the role of a node. */
@NullMarked
package io.aplomb.databases.endpoint;

import org.jspecify.annotations.NullMarked;
