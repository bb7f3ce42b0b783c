/** The return of applications to an earlier moment: what it covers, its plan and its state. */
@NullMarked
package io.aplomb.platform.restore;

import org.jspecify.annotations.NullMarked;
