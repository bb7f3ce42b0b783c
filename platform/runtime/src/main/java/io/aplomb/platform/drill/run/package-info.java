/** The execution of a drill: its failures, its clients and their measurements. */
@NullMarked
package io.aplomb.platform.drill.run;

import org.jspecify.annotations.NullMarked;
