/**
 * Table of HAProxy's keywords: which are honoured, accepted or refused, and what to write instead.
 */
@NullMarked
package io.aplomb.balancer.haproxy.keyword;

import org.jspecify.annotations.NullMarked;
