/** The access of VCL programs to files, names, the environment and the log. */
@NullMarked
package io.aplomb.cache.host;

import org.jspecify.annotations.NullMarked;
