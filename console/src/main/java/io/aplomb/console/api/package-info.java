/**
 * The REST API. One table of operations drives routing, parsing, authorization and the OpenAPI
 * description.
 */
@NullMarked
package io.aplomb.console.api;

import org.jspecify.annotations.NullMarked;
