/**
 * Types shared by the parsers of all configuration languages: tokens with positions, and error
 * signalling.
 */
@NullMarked
package io.aplomb.base.config;

import org.jspecify.annotations.NullMarked;
