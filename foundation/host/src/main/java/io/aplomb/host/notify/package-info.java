/** E-mail to the administrator. */
@NullMarked
package io.aplomb.host.notify;

import org.jspecify.annotations.NullMarked;
