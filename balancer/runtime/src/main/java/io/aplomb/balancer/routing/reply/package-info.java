/**
 * Locally generated responses, byte for byte as HAProxy 2.6 sends them: errors, {@code return},
 * {@code deny}, redirects and authentication challenges.
 */
@NullMarked
package io.aplomb.balancer.routing.reply;

import org.jspecify.annotations.NullMarked;
