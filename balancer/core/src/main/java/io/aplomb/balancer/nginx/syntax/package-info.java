/** Parser from nginx configuration text to a tree of directives, including included files. */
@NullMarked
package io.aplomb.balancer.nginx.syntax;

import org.jspecify.annotations.NullMarked;
