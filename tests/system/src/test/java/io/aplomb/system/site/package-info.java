/** The lab and the checker for tests with two sites. */
@NullMarked
package io.aplomb.system.site;

import org.jspecify.annotations.NullMarked;
