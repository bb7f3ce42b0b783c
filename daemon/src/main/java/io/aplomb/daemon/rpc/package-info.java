/** The routing of requests between daemons, and the status that they report to each other. */
@NullMarked
package io.aplomb.daemon.rpc;

import org.jspecify.annotations.NullMarked;
