/** Table of all keepalived.conf keywords and Aplomb's support for each. */
@NullMarked
package io.aplomb.vip.keepalived.keyword;

import org.jspecify.annotations.NullMarked;
