/**
 * The VCL compiler and interpreter. The compiler checks the types and scopes of a syntax tree and
 * turns it into a tree of typed functions, which runs as the policy of a cache.
 */
@NullMarked
package io.aplomb.cache.vcl;

import org.jspecify.annotations.NullMarked;
