/** The decisions that turn measurements and verdicts into alarms. */
@NullMarked
package io.aplomb.platform.alarm;

import org.jspecify.annotations.NullMarked;
