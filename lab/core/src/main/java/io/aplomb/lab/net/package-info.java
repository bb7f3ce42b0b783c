/** Virtual networks on one host: network namespaces and the bridges and cables between them. */
@NullMarked
package io.aplomb.lab.net;

import org.jspecify.annotations.NullMarked;
