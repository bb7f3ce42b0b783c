/** The records of administrative calls that several capabilities use. */
@NullMarked
package io.aplomb.api.admin;

import org.jspecify.annotations.NullMarked;
