/** Hash functions whose results match those of other programs. */
@NullMarked
package io.aplomb.base.hash;

import org.jspecify.annotations.NullMarked;
