package io.aplomb.console.api;

import io.aplomb.console.access.Authenticator;
import io.aplomb.console.access.Sessions;
import io.aplomb.console.access.TokenStore;
import io.aplomb.console.audit.AuditLog;
import io.aplomb.console.backend.Platform;
import io.aplomb.console.live.StatusSampler;

/** The dependencies of the API operations. */
public record ApiServices(
        Platform platform,
        StatusSampler live,
        TokenStore tokens,
        Sessions sessions,
        AuditLog audit) {

    Authenticator authenticator() {
        return new Authenticator(tokens, sessions);
    }
}
