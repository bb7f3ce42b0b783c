/** What the readers of all languages share: words with positions, and how a reader complains. */
@NullMarked
package io.aplomb.base.config;

import org.jspecify.annotations.NullMarked;
