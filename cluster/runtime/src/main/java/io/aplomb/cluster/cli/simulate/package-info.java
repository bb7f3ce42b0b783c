/** {@code aplomb simulate}: the scheduler at the command line. */
@NullMarked
package io.aplomb.cluster.cli.simulate;

import org.jspecify.annotations.NullMarked;
