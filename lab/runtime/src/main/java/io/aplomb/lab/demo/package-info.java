/** The command {@code aplomb demo}. */
@NullMarked
package io.aplomb.lab.demo;

import org.jspecify.annotations.NullMarked;
