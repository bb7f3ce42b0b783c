/** Build-time tools that install the servers on which the application runs. */
@NullMarked
package io.aplomb.progres.install;

import org.jspecify.annotations.NullMarked;
