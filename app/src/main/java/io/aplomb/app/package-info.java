/** The application's entry point, command line and wiring, packaged as one jar. */
@NullMarked
package io.aplomb.app;

import org.jspecify.annotations.NullMarked;
