/**
 * Parser for keepalived.conf, compatible with keepalived 2.2.7. {@code syntax} builds a tree from
 * the files, {@code keyword} lists all keywords and {@code compile} builds the model.
 */
@NullMarked
package io.aplomb.vip.keepalived;

import org.jspecify.annotations.NullMarked;
