package io.aplomb.platform.entry;

import io.aplomb.api.platform.StatusValue;

/** What one machine has found about the entry on another. The labels are stored in the cluster. */
public enum EntryState implements StatusValue {
    /** It accepts connections, and serves as well as any other machine could. */
    SERVES("it serves"),
    HTTP_BLOCKED("the other machines cannot connect to its port 80"),
    HTTPS_BLOCKED("the other machines cannot connect to its port 443"),
    NO_INSTANCE("its load balancer reaches no instance, while another does");

    private final String text;

    EntryState(String text) {
        this.text = text;
    }

    /** Returns its description in English. */
    public String text() {
        return text;
    }

    @Override
    public String toString() {
        return StatusValue.label(this);
    }
}
