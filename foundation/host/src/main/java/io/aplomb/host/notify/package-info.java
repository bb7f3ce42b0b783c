/** E-mail notifications over SMTP. */
@NullMarked
package io.aplomb.host.notify;

import org.jspecify.annotations.NullMarked;
