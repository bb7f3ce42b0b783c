/**
 * The load generator: simulated students register through the application's public address and
 * retry on failure. Finally it checks that the database holds each of them exactly once.
 */
@NullMarked
package io.aplomb.progres.load;

import org.jspecify.annotations.NullMarked;
