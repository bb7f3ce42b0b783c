/** The access to a platform's machines through the user's {@code ssh}, and their installation. */
@NullMarked
package io.aplomb.platform.remote;

import org.jspecify.annotations.NullMarked;
