package io.aplomb.cluster.schedule;

import io.aplomb.cluster.model.Element;

/** Edits of the ticket states in the status section of a CIB. Pure. */
public final class TicketStates {
    private TicketStates() {}

    /**
     * Returns the CIB with an attribute of a ticket's state set. The state is created if needed.
     */
    public static Element with(Element cib, String ticket, String attribute, String value) {
        Element tickets =
                cib.childOrEmpty("status")
                        .childOrEmpty("tickets")
                        .withChanged(
                                child -> child.id().equals(ticket),
                                Element.of("ticket_state").with("id", ticket),
                                state -> state.with(attribute, value));
        Element status = cib.childOrEmpty("status").withChanged("tickets", _ -> tickets);
        return cib.withChanged("status", _ -> status);
    }
}
