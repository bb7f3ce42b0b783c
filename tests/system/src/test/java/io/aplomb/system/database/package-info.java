/** A lab of replicated database servers, and a checker of acknowledged writes. */
@NullMarked
package io.aplomb.system.database;

import org.jspecify.annotations.NullMarked;
