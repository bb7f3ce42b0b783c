/**
 * The runtime API: HAProxy's commands (management guide 9.3), implemented as a function from
 * command line to response, and the socket that serves them.
 */
@NullMarked
package io.aplomb.balancer.admin;

import org.jspecify.annotations.NullMarked;
