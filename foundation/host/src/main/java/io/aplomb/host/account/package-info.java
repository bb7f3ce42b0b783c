/** Work with the permissions of another operating system account. */
@NullMarked
package io.aplomb.host.account;

import org.jspecify.annotations.NullMarked;
