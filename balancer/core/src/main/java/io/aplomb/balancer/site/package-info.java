/** The decisions and pages of nginx's file server, as pure functions. */
@NullMarked
package io.aplomb.balancer.site;

import org.jspecify.annotations.NullMarked;
