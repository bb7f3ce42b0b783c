/** The audit log, readable by operators and programs and written before each action. */
@NullMarked
package io.aplomb.console.audit;

import org.jspecify.annotations.NullMarked;
