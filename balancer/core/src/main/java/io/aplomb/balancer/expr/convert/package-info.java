/**
 * Converters from section 7.3.1 of the HAProxy manual, grouped by the kind of data they process.
 */
@NullMarked
package io.aplomb.balancer.expr.convert;

import org.jspecify.annotations.NullMarked;
