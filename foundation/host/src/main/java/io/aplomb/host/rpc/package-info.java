/**
 * The local protocol, on unix sockets that only their owner and root may use. Each side checks the
 * other's credentials. A connection carries typed {@link io.aplomb.host.rpc.Operation} calls
 * between processes, or one command line of a user and its output.
 *
 * <p>The daemon never opens a file on behalf of a client. It asks the client process to do so, so
 * that the client's permissions and working directory apply.
 */
@NullMarked
package io.aplomb.host.rpc;

import org.jspecify.annotations.NullMarked;
