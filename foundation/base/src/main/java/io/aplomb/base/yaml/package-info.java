/** Reading of YAML documents, with the positions of errors. */
@NullMarked
package io.aplomb.base.yaml;

import org.jspecify.annotations.NullMarked;
