/**
 * Live traces of streams and checks, switched by the runtime socket (management guide 9.3 "trace").
 */
@NullMarked
package io.aplomb.proxy.trace;

import org.jspecify.annotations.NullMarked;
