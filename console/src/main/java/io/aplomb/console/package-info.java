/**
 * The web console for observing and operating the platform. It serves an API, live events and web
 * pages, and reaches the platform through {@link io.aplomb.console.backend.Platform}.
 */
@NullMarked
package io.aplomb.console;

import org.jspecify.annotations.NullMarked;
