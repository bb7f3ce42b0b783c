/** The validated contents of a platform file. All types are immutable. */
@NullMarked
package io.aplomb.platform.model;

import org.jspecify.annotations.NullMarked;
