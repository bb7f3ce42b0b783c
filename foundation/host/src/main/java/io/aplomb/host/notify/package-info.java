/**
 * Delivery of notifications by email, webhook and SNMP trap, for the cluster, monitoring and the
 * virtual IP. {@link io.aplomb.host.notify.NotificationService} is the entry point; {@link
 * io.aplomb.host.notify.MailSender} also sends email whose format another product defines.
 */
@NullMarked
package io.aplomb.host.notify;

import org.jspecify.annotations.NullMarked;
