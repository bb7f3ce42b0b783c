/** From facts to findings. Pure. */
@NullMarked
package io.aplomb.doctor.check;

import org.jspecify.annotations.NullMarked;
