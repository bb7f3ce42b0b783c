/** The decisions about the ticket: those of a site, and those of the arbitrator. */
@NullMarked
package io.aplomb.sites.ticket;

import org.jspecify.annotations.NullMarked;
