package io.aplomb.console.api;

import com.google.gson.reflect.TypeToken;
import io.aplomb.console.access.Caller;
import io.aplomb.console.access.Door;
import io.aplomb.console.access.Role;
import io.aplomb.console.access.SessionCookie;
import io.aplomb.console.access.TokenStore;
import io.aplomb.console.access.TokenStore.Token;
import io.aplomb.console.api.Operation.Kind;
import io.aplomb.console.api.Operation.Method;
import io.aplomb.console.api.Operation.Note;
import io.aplomb.console.api.Operation.Query;
import io.aplomb.console.audit.Deed;
import io.aplomb.console.http.RefusedException;
import io.aplomb.console.http.Reply;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** API operations for sessions, tokens and the audit log. */
final class AccessOperations {

    private static final int CONFLICT = 409;
    private static final int DEEDS = 200;
    private static final int MAX_DEEDS = 10_000;

    private final Services services;

    AccessOperations(Services services) {
        this.services = services;
    }

    /** Request body of a login. */
    record LogIn(String token) {}

    /** Request body for creating a token. */
    record NewToken(String name, Role role) {}

    /** A new token. This is the only response that contains its secret. */
    record MadeToken(String name, Role role, String token) {}

    void addTo(Operations table) {
        table.add(
                new Operation(
                        Method.POST,
                        "/session",
                        Optional.empty(),
                        "Logs a browser in with a token and sets the session cookie.",
                        List.of(),
                        Optional.of(LogIn.class),
                        Caller.class,
                        Note.AFTER,
                        this::logIn));
        table.get(
                "/session",
                Role.VIEWER,
                "Returns the caller's name and role.",
                Caller.class,
                call -> Json.reply(call.caller().orElseThrow(Door::unknown)));
        table.add(
                new Operation(
                        Method.DELETE,
                        "/session",
                        Optional.empty(),
                        "Logs a browser out.",
                        List.of(),
                        Optional.empty(),
                        Done.class,
                        Note.NEVER,
                        this::logOut));
        table.get(
                "/tokens",
                Role.ADMIN,
                "Lists the tokens.",
                TypeToken.getParameterized(List.class, Token.class).getType(),
                _ -> Json.reply(services.tokens().tokens()));
        table.add(
                new Operation(
                        Method.POST,
                        "/tokens",
                        Optional.of(Role.ADMIN),
                        "Creates a token. Its secret is shown only once.",
                        List.of(),
                        Optional.of(NewToken.class),
                        MadeToken.class,
                        Note.BEFORE,
                        this::make));
        table.add(
                new Operation(
                        Method.DELETE,
                        "/tokens/{name}",
                        Optional.of(Role.ADMIN),
                        "Removes a token and ends its sessions.",
                        List.of(),
                        Optional.empty(),
                        Done.class,
                        Note.BEFORE,
                        this::remove));
        table.get(
                "/audit",
                Role.ADMIN,
                "Returns the audit log, newest first.",
                List.of(new Query("lines", Kind.NUMBER, "200", "number of entries")),
                TypeToken.getParameterized(List.class, Deed.class).getType(),
                call ->
                        Json.reply(
                                services.audit().newest(call.number("lines", DEEDS, MAX_DEEDS))));
    }

    /** Response body of an operation that has no result. */
    record Done(boolean done) {}

    private Reply logIn(Call call) throws IOException, RefusedException {
        String identifier =
                services.sessions()
                        .open(call.body(LogIn.class).token().strip())
                        .orElseThrow(Door::unknown);
        Caller caller = services.sessions().caller(identifier).orElseThrow(Door::unknown);
        return Json.reply(caller).with("Set-Cookie", SessionCookie.set(call.request(), identifier));
    }

    private Reply logOut(Call call) {
        SessionCookie.of(call.request()).ifPresent(services.sessions()::close);
        return Json.reply(new Done(true)).with("Set-Cookie", SessionCookie.forget(call.request()));
    }

    private Reply make(Call call) throws IOException, RefusedException {
        NewToken wanted = call.body(NewToken.class);
        if (!TokenStore.mayBeNamed(wanted.name())) {
            throw new RefusedException(
                    RefusedException.BAD_REQUEST,
                    "'name' must consist of at most 64 letters, digits and . _ @ -.",
                    "");
        }
        String text =
                services.tokens()
                        .add(wanted.name(), wanted.role())
                        .orElseThrow(
                                () ->
                                        new RefusedException(
                                                CONFLICT,
                                                "Token '" + wanted.name() + "' already exists.",
                                                "Remove it first, or choose another name."));
        return Json.reply(new MadeToken(wanted.name(), wanted.role(), text));
    }

    private static boolean isAdmin(Token token) {
        return token.role() == Role.ADMIN;
    }

    private Reply remove(Call call) throws IOException, RefusedException {
        String name = call.name("name");
        List<Token> tokens = services.tokens().tokens();
        Names.check("token", name, tokens.stream().map(Token::name));
        if (tokens.stream().noneMatch(other -> isAdmin(other) && !other.name().equals(name))) {
            throw new RefusedException(
                    CONFLICT,
                    "Without '" + name + "' there would be no administrator.",
                    "Create another administrator token first.");
        }
        var _ = services.tokens().remove(name); // A concurrent request may already have removed it.
        return Json.reply(new Done(true));
    }
}
