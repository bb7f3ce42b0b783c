/**
 * The scenario of {@code aplomb demo}: the PROGRES platform in a lab, under student load, with
 * injected failures. {@link io.aplomb.lab.progres.DemoScenarios} lists the failures, and {@link
 * io.aplomb.lab.progres.StudentLoad} measures their impact on users.
 */
@NullMarked
package io.aplomb.lab.progres;

import org.jspecify.annotations.NullMarked;
