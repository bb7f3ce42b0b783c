/** The operations on replica sets that the commands and other capabilities call. */
@NullMarked
package io.aplomb.databases.admin;

import org.jspecify.annotations.NullMarked;
