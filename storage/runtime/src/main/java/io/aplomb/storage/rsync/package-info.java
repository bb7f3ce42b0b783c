/** Mirrors: the resource agent, the runs of rsync, and {@code aplomb mirror}. */
@NullMarked
package io.aplomb.storage.rsync;

import org.jspecify.annotations.NullMarked;
