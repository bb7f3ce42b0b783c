/**
 * Reads, checks and writes DRBD's configuration files, as described in drbd.conf(5) of version 8.4.
 */
@NullMarked
package io.aplomb.storage.drbd.config;

import org.jspecify.annotations.NullMarked;
