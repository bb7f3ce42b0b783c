/** Text to a tree of directives, includes read. */
@NullMarked
package io.aplomb.balancer.nginx.syntax;

import org.jspecify.annotations.NullMarked;
