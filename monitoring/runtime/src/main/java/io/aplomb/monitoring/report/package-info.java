/** How available services were, for people and programs. */
@NullMarked
package io.aplomb.monitoring.report;

import org.jspecify.annotations.NullMarked;
