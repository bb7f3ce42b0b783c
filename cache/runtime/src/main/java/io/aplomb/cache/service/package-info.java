/** The caches of a running balancer: HAProxy's {@code cache} sections, and their administration. */
@NullMarked
package io.aplomb.cache.service;

import org.jspecify.annotations.NullMarked;
