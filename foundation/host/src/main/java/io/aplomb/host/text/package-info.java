/** What several commands need of texts. */
@NullMarked
package io.aplomb.host.text;

import org.jspecify.annotations.NullMarked;
