/** Authentication and authorization: tokens, sessions and roles. */
@NullMarked
package io.aplomb.console.access;

import org.jspecify.annotations.NullMarked;
