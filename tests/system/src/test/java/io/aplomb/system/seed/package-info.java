/** Tests with the configurations of the courses and the thesis in docs/reference/seeds.md. */
@NullMarked
package io.aplomb.system.seed;

import org.jspecify.annotations.NullMarked;
