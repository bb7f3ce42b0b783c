/**
 * Where the processes of a machine are found, asked how they stand, and told what to do: each has a
 * desk, a unix socket in the run folder, for its own user and root.
 */
@NullMarked
package io.aplomb.host.control;

import org.jspecify.annotations.NullMarked;
