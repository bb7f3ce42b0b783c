/** The {@code aplomb vrrp} command: keepalived's command line and the process lifecycle. */
@NullMarked
package io.aplomb.vip.cli;

import org.jspecify.annotations.NullMarked;
