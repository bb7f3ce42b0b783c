/** Routes, which give the load balancers the nodes on which the cluster's resources serve. */
@NullMarked
package io.aplomb.api.route;

import org.jspecify.annotations.NullMarked;
