/** The components that the daemon runs according to its configuration directory. */
@NullMarked
package io.aplomb.daemon.service;

import org.jspecify.annotations.NullMarked;
