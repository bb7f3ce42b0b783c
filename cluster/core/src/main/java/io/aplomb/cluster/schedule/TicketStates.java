package io.aplomb.cluster.schedule;

import io.aplomb.cluster.model.Element;
import java.util.Map;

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
                                Element.of("ticket_state", Map.of("id", ticket)),
                                state -> state.with(attribute, value));
        Element status =
                cib.childOrEmpty("status")
                        .withChanged(child -> child.is("tickets"), tickets, _ -> tickets);
        return cib.withChanged(child -> child.is("status"), status, _ -> status);
    }
}
