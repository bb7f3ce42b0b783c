/** {@code aplomb proxy}: HAProxy's command line and the lifecycle of the proxy process. */
@NullMarked
package io.aplomb.balancer.service.cli;

import org.jspecify.annotations.NullMarked;
