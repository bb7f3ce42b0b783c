/** Tests with two sites, with their lab and checker. */
@NullMarked
package io.aplomb.system.site;

import org.jspecify.annotations.NullMarked;
