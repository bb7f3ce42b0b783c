/** Machines of a lab: namespaces that boot, run services and lose their power. */
@NullMarked
package io.aplomb.lab.machine;

import org.jspecify.annotations.NullMarked;
