/**
 * Session persistence through cookies and stick rules, which keeps a client on one server (manual
 * 4.2, "cookie" and "stick").
 */
@NullMarked
package io.aplomb.balancer.routing.persist;

import org.jspecify.annotations.NullMarked;
