/** Shared test support: virtual clock, seeds, scripted clients and servers. Never shipped. */
@NullMarked
package io.aplomb.testkit;

import org.jspecify.annotations.NullMarked;
