/**
 * The web application, in which students register for a Master or a Doctorat and follow their
 * registration.
 *
 * <p>{@link io.aplomb.progres.web.Registry} stores registrations in PostgreSQL; servlets process
 * forms and render pages. A session holds only the language and the visitor's registration, so it
 * can be lost with its server at any time.
 */
@NullMarked
package io.aplomb.progres.web;

import org.jspecify.annotations.NullMarked;
