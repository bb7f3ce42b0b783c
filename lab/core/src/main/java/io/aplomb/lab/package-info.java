/** Simulates several machines on one host, for the demo and for tests. */
@NullMarked
package io.aplomb.lab;

import org.jspecify.annotations.NullMarked;
