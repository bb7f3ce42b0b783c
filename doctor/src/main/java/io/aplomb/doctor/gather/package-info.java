/** Asks this machine for its facts. What cannot be asked is left out, never guessed. */
@NullMarked
package io.aplomb.doctor.gather;

import org.jspecify.annotations.NullMarked;
