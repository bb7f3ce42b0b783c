/** The part of a release's rehearsal that runs on a node of its lab. */
@NullMarked
package io.aplomb.platform.rehearsal.run;

import org.jspecify.annotations.NullMarked;
