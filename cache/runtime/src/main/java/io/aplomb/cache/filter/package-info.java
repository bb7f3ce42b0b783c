/** The transformations of bodies that VCL asks for: gzip, gunzip and ESI. */
@NullMarked
package io.aplomb.cache.filter;

import org.jspecify.annotations.NullMarked;
