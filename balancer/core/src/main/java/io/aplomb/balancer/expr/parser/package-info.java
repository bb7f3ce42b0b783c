/** Parser for sample expressions: a fetch followed by converters. */
@NullMarked
package io.aplomb.balancer.expr.parser;

import org.jspecify.annotations.NullMarked;
