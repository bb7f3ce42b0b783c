/**
 * {@code aplomb lab}: simulated machines on one host, with a background supervisor process for each
 * lab.
 */
@NullMarked
package io.aplomb.lab.cli;

import org.jspecify.annotations.NullMarked;
