/** The rules of a shared HTTP cache as pure functions: RFC 9111, 5861, 9211 and 9213. */
@NullMarked
package io.aplomb.cache.rules;

import org.jspecify.annotations.NullMarked;
