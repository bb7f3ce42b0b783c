/** The schedules of an application's jobs, and the decision when one runs. */
@NullMarked
package io.aplomb.platform.job;

import org.jspecify.annotations.NullMarked;
