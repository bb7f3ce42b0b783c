/** Tests of replicated database servers, with their lab and a checker of acknowledged writes. */
@NullMarked
package io.aplomb.system.database;

import org.jspecify.annotations.NullMarked;
