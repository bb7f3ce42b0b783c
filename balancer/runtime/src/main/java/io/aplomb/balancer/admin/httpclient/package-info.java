/**
 * HTTP client for the proxy's own requests, configured by the {@code httpclient.*} settings (manual
 * 3.1).
 */
@NullMarked
package io.aplomb.balancer.admin.httpclient;

import org.jspecify.annotations.NullMarked;
