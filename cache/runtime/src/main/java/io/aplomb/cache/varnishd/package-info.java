/**
 * {@code aplomb cache}: the cache as a program with varnishd's command line and management
 * protocol.
 */
@NullMarked
package io.aplomb.cache.varnishd;

import org.jspecify.annotations.NullMarked;
