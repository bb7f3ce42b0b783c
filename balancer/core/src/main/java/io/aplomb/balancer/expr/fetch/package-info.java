/** Sample fetch methods, grouped by section of the HAProxy manual (7.3.2 to 7.3.6). */
@NullMarked
package io.aplomb.balancer.expr.fetch;

import org.jspecify.annotations.NullMarked;
