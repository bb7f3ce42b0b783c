/** Tests of the doctor. */
@NullMarked
package io.aplomb.system.doctor;

import org.jspecify.annotations.NullMarked;
