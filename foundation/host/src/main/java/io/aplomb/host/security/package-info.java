/** The PEM format and TLS trust settings. */
@NullMarked
package io.aplomb.host.security;

import org.jspecify.annotations.NullMarked;
