/** The history of a platform's load: what each machine records, and the report for a period. */
@NullMarked
package io.aplomb.platform.usage;

import org.jspecify.annotations.NullMarked;
