package io.aplomb.console.api;

import io.aplomb.console.access.Door;
import io.aplomb.console.access.Sessions;
import io.aplomb.console.access.TokenStore;
import io.aplomb.console.audit.AuditLog;
import io.aplomb.console.backend.Platform;
import io.aplomb.console.live.Live;

/** The dependencies of the API operations. */
public record Services(
        Platform platform, Live live, TokenStore tokens, Sessions sessions, AuditLog audit) {

    Door door() {
        return new Door(tokens, sessions);
    }
}
