/** What the doctor looks at: records, without a judgement. Pure. */
@NullMarked
package io.aplomb.doctor.facts;

import org.jspecify.annotations.NullMarked;
