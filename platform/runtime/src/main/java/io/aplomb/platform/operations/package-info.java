/** The daemon's part of the operation of a platform: maintenance, and warnings. */
@NullMarked
package io.aplomb.platform.operations;

import org.jspecify.annotations.NullMarked;
