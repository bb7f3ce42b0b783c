/** The lexer, the parser and the syntax tree of VCL 4.0 and 4.1, as described in vcl(7). */
@NullMarked
package io.aplomb.cache.vcl.syntax;

import org.jspecify.annotations.NullMarked;
