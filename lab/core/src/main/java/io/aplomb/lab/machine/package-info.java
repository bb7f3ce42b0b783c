/** The machines of a lab: sandboxes that boot, run services and can lose power. */
@NullMarked
package io.aplomb.lab.machine;

import org.jspecify.annotations.NullMarked;
