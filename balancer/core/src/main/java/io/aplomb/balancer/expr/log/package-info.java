/** Log-format strings and the predefined log formats (HAProxy manual, section 8.2). */
@NullMarked
package io.aplomb.balancer.expr.log;

import org.jspecify.annotations.NullMarked;
