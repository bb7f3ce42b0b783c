/**
 * Blocking TCP, TLS, HTTP and DNS clients for health checks. They report what a server sent; the
 * caller decides whether the server is healthy. All are thread-safe.
 */
@NullMarked
package io.aplomb.host.probe;

import org.jspecify.annotations.NullMarked;
