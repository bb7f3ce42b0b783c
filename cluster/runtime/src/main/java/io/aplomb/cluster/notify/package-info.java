/**
 * Delivery of cluster alerts through scripts and through {@link io.aplomb.host.notify}. {@link
 * io.aplomb.cluster.alert} decides which alerts go to which recipients.
 */
@NullMarked
package io.aplomb.cluster.notify;

import org.jspecify.annotations.NullMarked;
