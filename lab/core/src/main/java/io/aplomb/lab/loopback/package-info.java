/**
 * A lab where no networks can be made: each address of the topology has a loopback address that
 * stands for it, and texts are changed to match.
 */
@NullMarked
package io.aplomb.lab.loopback;

import org.jspecify.annotations.NullMarked;
