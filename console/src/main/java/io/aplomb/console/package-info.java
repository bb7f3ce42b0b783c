/**
 * The console: one place to watch the platform and to act. It serves an API, live events and web
 * pages; what the platform is and does comes through {@link io.aplomb.console.backend.Platform}.
 */
@NullMarked
package io.aplomb.console;

import org.jspecify.annotations.NullMarked;
