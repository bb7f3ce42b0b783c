/** The firewall of a platform's internal ports, and the WireGuard tunnel between its machines. */
@NullMarked
package io.aplomb.platform.network;

import org.jspecify.annotations.NullMarked;
