/** Serves the web pages bundled with the application. */
@NullMarked
package io.aplomb.console.pages;

import org.jspecify.annotations.NullMarked;
