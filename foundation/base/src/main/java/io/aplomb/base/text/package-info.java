/** Text for users: localized messages. */
@NullMarked
package io.aplomb.base.text;

import org.jspecify.annotations.NullMarked;
