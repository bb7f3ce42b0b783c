/** Where configurations meet the data path: haproxy.cfg loaded, started, reloaded. */
@NullMarked
package io.aplomb.balancer.service;

import org.jspecify.annotations.NullMarked;
