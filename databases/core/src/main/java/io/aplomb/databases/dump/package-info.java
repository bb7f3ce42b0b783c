/** The reading of dumps in SQL, and the checks before their import. */
@NullMarked
package io.aplomb.databases.dump;

import org.jspecify.annotations.NullMarked;
