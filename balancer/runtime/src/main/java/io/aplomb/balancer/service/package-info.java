/** Connects the command line to the proxy: loads, starts and reloads its configuration. */
@NullMarked
package io.aplomb.balancer.service;

import org.jspecify.annotations.NullMarked;
