/** Collects facts about this machine. Facts that cannot be read are omitted, never guessed. */
@NullMarked
package io.aplomb.doctor.gather;

import org.jspecify.annotations.NullMarked;
