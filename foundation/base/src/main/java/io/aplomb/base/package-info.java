/** Basic types for all modules: clock, diagnostics with source positions, and invariant checks. */
@NullMarked
package io.aplomb.base;

import org.jspecify.annotations.NullMarked;
