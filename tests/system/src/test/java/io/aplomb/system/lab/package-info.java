/** Tests of the lab commands and the demonstration. */
@NullMarked
package io.aplomb.system.lab;

import org.jspecify.annotations.NullMarked;
