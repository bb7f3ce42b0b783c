/** From files to a tree of statements: includes, definitions, conditions, words, blocks. */
@NullMarked
package io.aplomb.vip.keepalived.syntax;

import org.jspecify.annotations.NullMarked;
