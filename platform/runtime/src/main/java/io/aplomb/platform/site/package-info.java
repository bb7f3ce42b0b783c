/** The daemon's work for a platform that has two sites. */
@NullMarked
package io.aplomb.platform.site;

import org.jspecify.annotations.NullMarked;
