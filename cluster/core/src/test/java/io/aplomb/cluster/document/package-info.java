@NullMarked
package io.aplomb.cluster.document;

import org.jspecify.annotations.NullMarked;
