/**
 * The compiler of platform files. It produces only what an administrator could write by hand:
 * haproxy.cfg, pcs commands, and the commands db, volume, backup and site. All types are immutable.
 */
@NullMarked
package io.aplomb.platform.compile;

import org.jspecify.annotations.NullMarked;
