/**
 * Admin socket of the daemon: a unix socket that only its owner and root may use. Each connection
 * carries one command line and its output.
 *
 * <p>The daemon never opens a file on behalf of a client. It asks the client process to do so, so
 * that the client's permissions and working directory apply.
 */
@NullMarked
package io.aplomb.host.rpc;

import org.jspecify.annotations.NullMarked;
