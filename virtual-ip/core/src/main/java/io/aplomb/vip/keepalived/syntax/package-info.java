/**
 * Preprocessor and parser that turn files into a tree of statements, handling includes,
 * definitions, conditions, quoting and blocks.
 */
@NullMarked
package io.aplomb.vip.keepalived.syntax;

import org.jspecify.annotations.NullMarked;
