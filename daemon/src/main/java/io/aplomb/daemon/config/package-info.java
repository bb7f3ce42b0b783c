/**
 * Central management of all machines' configuration files: their text, history and differences, and
 * all-or-nothing changes across machines.
 */
@NullMarked
package io.aplomb.daemon.config;

import org.jspecify.annotations.NullMarked;
