/** The committed state of a site that is linked to another. */
@NullMarked
package io.aplomb.sites.model;

import org.jspecify.annotations.NullMarked;
