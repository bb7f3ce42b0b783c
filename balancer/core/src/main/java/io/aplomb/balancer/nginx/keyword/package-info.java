/** Table of the known nginx directives and their support status. */
@NullMarked
package io.aplomb.balancer.nginx.keyword;

import org.jspecify.annotations.NullMarked;
