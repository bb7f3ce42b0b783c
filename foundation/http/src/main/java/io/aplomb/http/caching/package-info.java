/** The rules of a shared HTTP cache (RFC 9111): freshness, validators, variants. */
@NullMarked
package io.aplomb.http.caching;

import org.jspecify.annotations.NullMarked;
