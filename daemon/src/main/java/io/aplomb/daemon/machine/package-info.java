/** The life cycle of this machine's node, and the enrolment requests that control it and others. */
@NullMarked
package io.aplomb.daemon.machine;

import org.jspecify.annotations.NullMarked;
