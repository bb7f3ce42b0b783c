/** The rule language of location constraints: its parser, its CIB elements and its dates. */
@NullMarked
package io.aplomb.cluster.pcs.rule;

import org.jspecify.annotations.NullMarked;
