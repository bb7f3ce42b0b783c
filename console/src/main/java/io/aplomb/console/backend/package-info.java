/** The interface through which the console reads and controls the machines. */
@NullMarked
package io.aplomb.console.backend;

import org.jspecify.annotations.NullMarked;
