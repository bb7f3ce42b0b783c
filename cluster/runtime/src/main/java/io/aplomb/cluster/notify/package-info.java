/**
 * Delivery of cluster alerts through scripts, email, webhooks and SNMP traps. {@link
 * io.aplomb.cluster.alert} decides which alerts go to which recipients.
 */
@NullMarked
package io.aplomb.cluster.notify;

import org.jspecify.annotations.NullMarked;
