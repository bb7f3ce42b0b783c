/** From the tree to the checked model; the entry is {@code KeepalivedConfig}. */
@NullMarked
package io.aplomb.vip.keepalived.compile;

import org.jspecify.annotations.NullMarked;
