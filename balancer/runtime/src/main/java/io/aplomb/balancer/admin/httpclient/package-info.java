/** The program's own requests, by the {@code httpclient.*} settings (manual 3.1). */
@NullMarked
package io.aplomb.balancer.admin.httpclient;

import org.jspecify.annotations.NullMarked;
