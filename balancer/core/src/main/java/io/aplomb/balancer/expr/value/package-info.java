/** Sample values, their types and casts, and regular expressions. */
@NullMarked
package io.aplomb.balancer.expr.value;

import org.jspecify.annotations.NullMarked;
