/**
 * The configurations of all machines in one place: their texts, their history, what differs, and
 * putting another text in force on several machines or on none.
 */
@NullMarked
package io.aplomb.daemon.config;

import org.jspecify.annotations.NullMarked;
