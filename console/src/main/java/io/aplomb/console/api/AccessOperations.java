package io.aplomb.console.api;

import com.google.gson.reflect.TypeToken;
import io.aplomb.console.access.Authenticator;
import io.aplomb.console.access.Caller;
import io.aplomb.console.access.Credential;
import io.aplomb.console.access.Role;
import io.aplomb.console.access.SessionCookie;
import io.aplomb.console.access.TokenStore.Token;
import io.aplomb.console.api.ApiOperation.AuditMode;
import io.aplomb.console.api.ApiOperation.Kind;
import io.aplomb.console.api.ApiOperation.Method;
import io.aplomb.console.api.ApiOperation.Query;
import io.aplomb.console.audit.AuditEntry;
import io.aplomb.console.http.HttpStatusException;
import io.aplomb.console.http.Reply;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** API operations for sessions, tokens and the audit log. */
final class AccessOperations {

    private static final int CONFLICT = 409;
    private static final int DEFAULT_AUDIT_ENTRIES = 200;
    private static final int MAX_AUDIT_ENTRIES = 10_000;

    private final ApiServices services;

    AccessOperations(ApiServices services) {
        this.services = services;
    }

    /** Request body of a login. */
    record LogIn(String token) {}

    /** Request body for creating a token. */
    record NewToken(String name, Role role) {}

    /** A new token. This is the only response that contains its secret. */
    record CreatedToken(String name, Role role, String token) {}

    void addTo(RoutingTable table) {
        addSessionOperations(table);
        addAdministratorOperations(table);
    }

    private void addSessionOperations(RoutingTable table) {
        table.add(
                new ApiOperation(
                        Method.POST,
                        "/session",
                        Optional.empty(),
                        "Logs a browser in with a token and sets the session cookie.",
                        List.of(),
                        Optional.of(LogIn.class),
                        Caller.class,
                        AuditMode.AFTER,
                        this::logIn));
        table.get(
                "/session",
                Role.VIEWER,
                "Returns the caller's name and role.",
                Caller.class,
                call ->
                        JsonResponses.reply(
                                call.caller().orElseThrow(Authenticator::invalidToken)));
        table.add(
                new ApiOperation(
                        Method.DELETE,
                        "/session",
                        Optional.empty(),
                        "Logs a browser out.",
                        List.of(),
                        Optional.empty(),
                        Done.class,
                        AuditMode.NEVER,
                        this::logOut));
    }

    private void addAdministratorOperations(RoutingTable table) {
        table.get(
                "/tokens",
                Role.ADMIN,
                "Lists the tokens.",
                TypeToken.getParameterized(List.class, Token.class).getType(),
                _ -> JsonResponses.reply(services.tokens().tokens()));
        table.add(
                new ApiOperation(
                        Method.POST,
                        "/tokens",
                        Optional.of(Role.ADMIN),
                        "Creates a token. Its secret is shown only once.",
                        List.of(),
                        Optional.of(NewToken.class),
                        CreatedToken.class,
                        AuditMode.BEFORE,
                        this::create));
        table.add(
                new ApiOperation(
                        Method.DELETE,
                        "/tokens/{name}",
                        Optional.of(Role.ADMIN),
                        "Removes a token and ends its sessions.",
                        List.of(),
                        Optional.empty(),
                        Done.class,
                        AuditMode.BEFORE,
                        this::remove));
        table.get(
                "/audit",
                Role.ADMIN,
                "Returns the audit logs of the machines that answer, newest first.",
                List.of(new Query("lines", Kind.NUMBER, "200", "number of entries")),
                TypeToken.getParameterized(List.class, AuditEntry.class).getType(),
                call ->
                        JsonResponses.reply(
                                services.audit()
                                        .newestOfCluster(
                                                call.number(
                                                        "lines",
                                                        DEFAULT_AUDIT_ENTRIES,
                                                        MAX_AUDIT_ENTRIES))));
    }

    /** Response body of an operation that has no result. */
    record Done(boolean done) {}

    private Reply logIn(ApiCall call) throws IOException, HttpStatusException {
        String identifier =
                services.sessions()
                        .open(call.body(LogIn.class).token().strip())
                        .orElseThrow(Authenticator::invalidToken);
        Caller caller =
                services.sessions().caller(identifier).orElseThrow(Authenticator::invalidToken);
        return JsonResponses.reply(caller)
                .with("Set-Cookie", SessionCookie.set(call.request(), identifier))
                .with(SessionCookie.KEY_FIELD, SessionCookie.key(identifier));
    }

    private Reply logOut(ApiCall call) {
        SessionCookie.of(call.request()).ifPresent(services.sessions()::close);
        return JsonResponses.reply(new Done(true))
                .with("Set-Cookie", SessionCookie.expire(call.request()));
    }

    private Reply create(ApiCall call) throws IOException, HttpStatusException {
        NewToken body = call.body(NewToken.class);
        if (!Credential.isValidName(body.name())) {
            throw new HttpStatusException(
                    HttpStatusException.BAD_REQUEST,
                    "'name' must consist of " + Credential.NAME_RULE + ".",
                    "");
        }
        String text =
                services.tokens()
                        .add(body.name(), body.role())
                        .orElseThrow(() ->
                                new HttpStatusException(
                                        CONFLICT,
                                        "Token '" + body.name() + "' already exists.",
                                        "Remove it first, or choose another name."));
        return JsonResponses.reply(new CreatedToken(body.name(), body.role(), text));
    }

    private static boolean isAdmin(Token token) {
        return token.role() == Role.ADMIN;
    }

    private Reply remove(ApiCall call) throws IOException, HttpStatusException {
        String name = call.name("name");
        List<Token> tokens = services.tokens().tokens();
        NameValidator.check("token", name, tokens.stream().map(Token::name));
        if (tokens.stream().noneMatch(other -> isAdmin(other) && !other.name().equals(name))) {
            throw new HttpStatusException(
                    CONFLICT,
                    "Without '" + name + "' there would be no administrator.",
                    "Create another administrator token first.");
        }
        services.tokens().remove(name); // A concurrent request may already have removed it.
        return JsonResponses.reply(new Done(true));
    }
}
