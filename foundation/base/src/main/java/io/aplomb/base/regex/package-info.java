/** The interface between pure modules and a native regular expression library. */
@NullMarked
package io.aplomb.base.regex;

import org.jspecify.annotations.NullMarked;
