/**
 * Platform status and operator actions, as exchanged between the console and the processes on all
 * machines. These types are independent of any protocol. Lists are in configuration order or sorted
 * by name.
 */
@NullMarked
package io.aplomb.api.platform;

import org.jspecify.annotations.NullMarked;
