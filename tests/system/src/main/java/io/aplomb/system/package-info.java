/** Black-box tests of the program: architecture, wire and end-to-end tests. */
@NullMarked
package io.aplomb.system;

import org.jspecify.annotations.NullMarked;
