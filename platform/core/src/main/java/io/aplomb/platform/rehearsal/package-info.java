/** The decisions and the report of a release's rehearsal, and the checks of a staging refresh. */
@NullMarked
package io.aplomb.platform.rehearsal;

import org.jspecify.annotations.NullMarked;
