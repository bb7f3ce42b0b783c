/**
 * Compiler from the syntax tree to the validated model. The entry point is {@code
 * KeepalivedConfig}.
 */
@NullMarked
package io.aplomb.vip.keepalived.compile;

import org.jspecify.annotations.NullMarked;
