/** Seeded fault injector for clusters of real daemons. See {@code tests/soak/README.md}. */
@NullMarked
package io.aplomb.system.soak;

import org.jspecify.annotations.NullMarked;
