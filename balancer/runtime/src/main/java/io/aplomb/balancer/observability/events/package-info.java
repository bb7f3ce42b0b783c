/** What the load balancer tells the timeline: servers that come and go, requests that suffer. */
@NullMarked
package io.aplomb.balancer.observability.events;

import org.jspecify.annotations.NullMarked;
