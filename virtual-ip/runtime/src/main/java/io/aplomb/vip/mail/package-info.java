/** E-mail notifications, as configured in keepalived.conf. */
@NullMarked
package io.aplomb.vip.mail;

import org.jspecify.annotations.NullMarked;
