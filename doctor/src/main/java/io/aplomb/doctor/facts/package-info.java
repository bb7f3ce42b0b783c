/** Immutable records of the facts that the doctor examines, without any evaluation. */
@NullMarked
package io.aplomb.doctor.facts;

import org.jspecify.annotations.NullMarked;
