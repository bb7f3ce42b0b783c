/** The commands {@code init}, {@code plan}, {@code apply} and {@code drill}. */
@NullMarked
package io.aplomb.platform.cli;

import org.jspecify.annotations.NullMarked;
