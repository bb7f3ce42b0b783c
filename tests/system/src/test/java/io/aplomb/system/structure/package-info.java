/** Checks of the project's modules and source text. */
@NullMarked
package io.aplomb.system.structure;

import org.jspecify.annotations.NullMarked;
