/** Routes, which tell the load balancers on which nodes the cluster's resources serve. */
@NullMarked
package io.aplomb.api.route;

import org.jspecify.annotations.NullMarked;
