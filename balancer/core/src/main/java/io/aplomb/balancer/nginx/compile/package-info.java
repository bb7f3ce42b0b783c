/** Translator from the nginx syntax tree to HAProxy sections. */
@NullMarked
package io.aplomb.balancer.nginx.compile;

import org.jspecify.annotations.NullMarked;
