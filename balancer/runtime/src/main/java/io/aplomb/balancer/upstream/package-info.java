/**
 * Steps from a chosen backend to an open server connection: selection, queuing, connecting, retries
 * and redispatch. Shared by HTTP requests and TCP sessions.
 */
@NullMarked
package io.aplomb.balancer.upstream;

import org.jspecify.annotations.NullMarked;
