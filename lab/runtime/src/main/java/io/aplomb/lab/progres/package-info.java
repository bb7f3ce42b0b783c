/**
 * The play of {@code aplomb demo}: the platform PROGRES in a lab, under the load of its students,
 * and what happens to it. {@link io.aplomb.lab.progres.Scenes} says what, {@link
 * io.aplomb.lab.progres.Students} what people noticed of it.
 */
@NullMarked
package io.aplomb.lab.progres;

import org.jspecify.annotations.NullMarked;
