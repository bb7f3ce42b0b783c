/**
 * A fake platform for testing the console and developing its pages. {@link
 * io.aplomb.console.demo.DemoConsole} serves it.
 */
@NullMarked
package io.aplomb.console.demo;

import org.jspecify.annotations.NullMarked;
