/** Pattern lists and maps, and the indexes that match samples against them. */
@NullMarked
package io.aplomb.balancer.expr.pattern;

import org.jspecify.annotations.NullMarked;
