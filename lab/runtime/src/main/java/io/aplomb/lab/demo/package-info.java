/** The {@code aplomb demo} command. */
@NullMarked
package io.aplomb.lab.demo;

import org.jspecify.annotations.NullMarked;
