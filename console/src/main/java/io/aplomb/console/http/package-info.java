/**
 * HTTP/1.1 for the console, built on the JDK's server: size-limited requests, responses, and event
 * streams that disconnect slow readers.
 */
@NullMarked
package io.aplomb.console.http;

import org.jspecify.annotations.NullMarked;
