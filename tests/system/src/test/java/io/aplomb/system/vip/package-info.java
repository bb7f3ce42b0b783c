/** Tests of virtual routers and virtual servers. */
@NullMarked
package io.aplomb.system.vip;

import org.jspecify.annotations.NullMarked;
