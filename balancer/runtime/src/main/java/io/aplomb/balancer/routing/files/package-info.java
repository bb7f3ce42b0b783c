/** Access to the files that nginx.conf serves, without making an event loop wait for a disk. */
@NullMarked
package io.aplomb.balancer.routing.files;

import org.jspecify.annotations.NullMarked;
