/**
 * Discovery, status and control of a machine's processes. Each process listens on a unix control
 * socket in the runtime directory, accessible to its own user and root.
 */
@NullMarked
package io.aplomb.host.control;

import org.jspecify.annotations.NullMarked;
