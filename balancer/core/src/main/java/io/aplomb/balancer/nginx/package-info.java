/** nginx's configuration language, as far as it balances load. */
@NullMarked
package io.aplomb.balancer.nginx;

import org.jspecify.annotations.NullMarked;
