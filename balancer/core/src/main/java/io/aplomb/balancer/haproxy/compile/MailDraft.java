package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.MailAlerts;
import io.aplomb.base.config.ConfigToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Mutable {@code email-alert} settings of a section being parsed. */
final class MailDraft {

    /** The default level, {@code alert} (manual 4.2 "email-alert level"). */
    private static final int DEFAULT_LEVEL = 1;

    /** The first {@code email-alert} line of the section or its defaults. */
    @Nullable ConfigToken at;

    @Nullable ConfigToken mailers;
    @Nullable String sender;
    @Nullable String recipient;
    @Nullable String hostName;
    int level = DEFAULT_LEVEL;

    MailDraft copy() {
        MailDraft copy = new MailDraft();
        copy.at = at;
        copy.mailers = mailers;
        copy.sender = sender;
        copy.recipient = recipient;
        copy.hostName = hostName;
        copy.level = level;
        return copy;
    }

    void check(ProxyDraft proxy, Set<String> known, Findings findings) {
        ConfigToken name = mailers;
        if (name != null && !known.contains(name.text())) {
            findings.missing(name, "mailers section", name.text(), known);
        }
        List<String> missing = new ArrayList<>();
        if (name == null) {
            missing.add("email-alert mailers NAME");
        }
        if (sender == null) {
            missing.add("email-alert from ADDRESS");
        }
        if (recipient == null) {
            missing.add("email-alert to ADDRESS");
        }
        if (at != null && !missing.isEmpty()) {
            findings.warning(
                    at,
                    "'%s' sends no alerts: its 'email-alert' settings are incomplete"
                            .formatted(proxy.section.label()),
                    "add: " + String.join(", ", missing));
        }
    }

    /** Builds the settings, or returns null if they are incomplete. */
    @Nullable MailAlerts build(Map<String, MailersDraft> sections, String ownHostName) {
        MailersDraft section = mailers == null ? null : sections.get(mailers.text());
        if (section == null || sender == null || recipient == null) {
            return null;
        }
        return new MailAlerts(
                section.mailers,
                section.timeoutMs,
                level,
                sender,
                recipient,
                hostName == null ? ownHostName : hostName);
    }

    /** A {@code mailers} section. */
    static final class MailersDraft {

        /** Default for {@code timeout mail} (manual 3.6). */
        private static final long DEFAULT_TIMEOUT_MS = 10_000;

        final List<MailAlerts.Mailer> mailers = new ArrayList<>();
        long timeoutMs = DEFAULT_TIMEOUT_MS;
    }
}
