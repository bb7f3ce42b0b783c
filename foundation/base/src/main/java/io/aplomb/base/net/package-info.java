/**
 * Immutable IP addresses and networks, with parsing and formatting. Performs no name resolution.
 */
@NullMarked
package io.aplomb.base.net;

import org.jspecify.annotations.NullMarked;
