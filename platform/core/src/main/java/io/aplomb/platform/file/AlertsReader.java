package io.aplomb.platform.file;

import io.aplomb.base.yaml.YamlReader;
import io.aplomb.cluster.controller.SecretReferences;
import io.aplomb.platform.model.Alerts;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;

/** The reader of the section {@code alerts}. */
record AlertsReader(YamlReader yaml) {
    Alerts read(Value value) {
        value.items("webhook").forEach(this::checkUrl);
        value.get("heartbeat").ifPresent(this::checkUrl);
        return new Alerts(
                value.texts("mail"), relay(value), value.texts("webhook"), value.text("heartbeat"));
    }

    private Alerts.Relay relay(Value value) {
        for (String needed : List.of("mail", "mail-server", "mail-password")) {
            require(value, "mail-user", needed);
        }
        require(value, "mail-password", "mail-user");
        require(value, "mail-from", "mail");
        Optional<String> user = value.text("mail-user");
        Optional<String> address = user.filter(name -> name.matches(CommonShapes.MAIL.pattern()));
        if (user.isPresent() && address.isEmpty() && !value.has("mail-from")) {
            yaml.error(
                    value.at("mail-user"),
                    "this login is not a mail address, so it cannot be the sender",
                    "add 'mail-from' with an address from which the provider lets you send");
        }
        return new Alerts.Relay(
                value.text("mail-server"),
                value.text("mail-from").or(() -> address),
                user,
                value.text("mail-password"));
    }

    private void require(Value value, String key, String needed) {
        if (value.has(key) && !value.has(needed)) {
            yaml.error(
                    value.at(key),
                    "'%s' needs '%s'".formatted(key, needed),
                    "add it, or remove '%s'".formatted(key));
        }
    }

    /** Reports a URL that would fail only when an alert is sent. A secret can be any part of it. */
    private void checkUrl(Value url) {
        try {
            URI _ = new URI(SecretReferences.replace(url.text(), _ -> "0"));
        } catch (URISyntaxException invalid) {
            yaml.slip(
                    url.at(),
                    "this is not a URL: " + invalid.getReason(),
                    "percent-encode the characters that a URL cannot have");
        }
    }
}
