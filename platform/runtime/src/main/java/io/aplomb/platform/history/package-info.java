/** The recording of a platform's history, and its copies on all machines. */
@NullMarked
package io.aplomb.platform.history;

import org.jspecify.annotations.NullMarked;
