/**
 * Notifications that capabilities send to administrators, and the names and options of the
 * transports that carry them.
 */
@NullMarked
package io.aplomb.api.notify;

import org.jspecify.annotations.NullMarked;
