/** The program seen from outside: architecture, wire and end-to-end tests. */
@NullMarked
package io.aplomb.system;

import org.jspecify.annotations.NullMarked;
