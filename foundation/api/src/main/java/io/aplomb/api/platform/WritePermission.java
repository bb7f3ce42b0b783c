package io.aplomb.api.platform;

/** One node's knowledge of whether a database or a directory may be written to at its site. */
public enum WritePermission {
    /** The site has the ticket, or the item follows no ticket. */
    GRANTED,
    /** The node has just started, and does not know yet whether the other site has taken over. */
    UNKNOWN,
    /** The site does not have the ticket, or is suspended. */
    DENIED
}
