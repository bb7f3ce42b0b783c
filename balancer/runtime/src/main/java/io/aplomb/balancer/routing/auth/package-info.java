/**
 * Authentication against the users and passwords of the configuration (manual 3.4 and "stats
 * auth").
 */
@NullMarked
package io.aplomb.balancer.routing.auth;

import org.jspecify.annotations.NullMarked;
