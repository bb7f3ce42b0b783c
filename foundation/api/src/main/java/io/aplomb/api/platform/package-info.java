/**
 * How the whole platform stands at a moment, and what a person may do to it: the words between the
 * console and the processes of all machines. Nothing here is specific to a protocol. Lists are in
 * the order in which people expect them: of the configuration, or by name.
 */
@NullMarked
package io.aplomb.api.platform;

import org.jspecify.annotations.NullMarked;
