package io.aplomb.vip.node;

import io.aplomb.host.notify.MailMessage;
import io.aplomb.vip.node.Notifier.Subject;
import io.aplomb.vip.vrrp.router.State;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Builder of the e-mails for state changes. The text is that of keepalived 2.2.7, so that existing
 * mail filters keep working. The same state is not reported twice in a row. Not thread-safe.
 */
final class StateChangeMails {

    private final Map<String, State> last = new HashMap<>();

    /**
     * Returns the e-mail for a state change, if one is due.
     *
     * @param faults whether the fault state is reported
     */
    Optional<MailMessage> on(Subject subject, String name, State state, boolean faults) {
        if (state == State.INITIALIZE || (state == State.FAULT && !faults)) {
            return Optional.empty();
        }
        if (last.put(subject + " " + name, state) == state) {
            return Optional.empty();
        }
        String text =
                switch (subject) {
                    case GROUP -> "All VRRP group instances are now in " + state + " state";
                    case INSTANCE ->
                            state == State.MASTER
                                    ? "VRRP Instance is now owning VRRP VIPs"
                                    : "VRRP Instance is no longer owning VRRP VIPs";
                };
        String type = subject == Subject.GROUP ? "VRRP Group" : "VRRP Instance";
        return Optional.of(
                new MailMessage(
                        "%s %s - Entering %s state".formatted(type, name, state),
                        "=> " + text + " <="));
    }
}
