/** Binding of the system's PCRE2 library, which HAProxy, nginx and Varnish also use. */
@NullMarked
package io.aplomb.linux.pcre;

import org.jspecify.annotations.NullMarked;
