/** Tests of platforms that are built from their files. */
@NullMarked
package io.aplomb.system.platform;

import org.jspecify.annotations.NullMarked;
