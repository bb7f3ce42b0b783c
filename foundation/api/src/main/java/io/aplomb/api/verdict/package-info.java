/** The verdict on a platform, which {@code aplomb status}, the console and the alarms share. */
@NullMarked
package io.aplomb.api.verdict;

import org.jspecify.annotations.NullMarked;
