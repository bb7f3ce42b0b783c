/** Text for users: localized messages, and the filter for terminals. */
@NullMarked
package io.aplomb.base.text;

import org.jspecify.annotations.NullMarked;
