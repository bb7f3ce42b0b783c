/** The decisions when to warn of a full disk, an expiring certificate or reduced redundancy. */
@NullMarked
package io.aplomb.platform.warning;

import org.jspecify.annotations.NullMarked;
