/** Every directive that is known, and what this program does with it. */
@NullMarked
package io.aplomb.balancer.nginx.keyword;

import org.jspecify.annotations.NullMarked;
