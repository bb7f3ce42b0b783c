/** Text and option utilities shared by several commands. */
@NullMarked
package io.aplomb.host.text;

import org.jspecify.annotations.NullMarked;
