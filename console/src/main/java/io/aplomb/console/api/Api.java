package io.aplomb.console.api;

import io.aplomb.base.Clock;
import io.aplomb.console.access.Caller;
import io.aplomb.console.access.Door;
import io.aplomb.console.access.Role;
import io.aplomb.console.http.RefusedException;
import io.aplomb.console.http.Reply;
import io.aplomb.console.http.Request;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes API requests to their operations and enforces authorization. Thread-safe. */
public final class Api {

    private static final Logger LOG = LoggerFactory.getLogger(Api.class);

    /** The path prefix of the API. */
    public static final String BASE = "/api/v1";

    /** Several times the size of the largest realistic configuration. */
    private static final int MAX_BODY_BYTES = 8 * 1024 * 1024;

    /** An unauthenticated client only needs to send a token. */
    private static final int MAX_STRANGERS_BODY_BYTES = 4 * 1024;

    private final List<Operation> table;
    private final Door door;
    private final Trail trail;

    public Api(Services services, Clock clock) {
        this.trail = new Trail(services.audit(), clock);
        this.table = Operations.of(services);
        this.door = services.door();
    }

    /** Returns all operations, for the OpenAPI description and for tests. */
    List<Operation> table() {
        return table;
    }

    /** Executes the requested operation. @throws RefusedException if the request is invalid or unauthorized, or the platform does not respond */
    public Reply answer(Request request) throws RefusedException {
        List<String> segments = request.segments();
        List<String> below = segments.subList(Math.min(2, segments.size()), segments.size());
        Operation operation = find(request.method(), below);
        try {
            Call call = admitted(operation, request, below);
            return trail.follow(operation, call);
        } catch (IOException unanswered) {
            throw new RefusedException(
                    RefusedException.UNAVAILABLE,
                    Optional.ofNullable(unanswered.getMessage())
                            .orElse("The platform does not respond."),
                    "Try again, or run aplomb doctor to diagnose the problem.");
        }
    }

    /** Records a rejected cross-site request in the audit log. */
    public void foreign(Request request, RefusedException refused) {
        try {
            trail.foreign(request, refused);
        } catch (IOException full) {
            LOG.warn("The audit log cannot be written.", full);
        }
    }

    /** Authenticates and authorizes the caller, and only then reads the request body. */
    private Call admitted(Operation operation, Request request, List<String> segments)
            throws IOException, RefusedException {
        Optional<Caller> caller = Optional.empty();
        try {
            caller = door.caller(request);
            admit(operation, caller);
            return call(operation, request, caller, segments);
        } catch (RefusedException refused) {
            throw trail.refused(operation, request, caller, refused);
        }
    }

    private Operation find(String method, List<String> segments) throws RefusedException {
        String wanted = method.equals("HEAD") ? "GET" : method;
        List<String> others = new ArrayList<>();
        Optional<Operation> found = Optional.empty();
        for (Operation operation : table) {
            if (!matches(operation.segments(), segments)) {
                continue;
            }
            if (operation.method().name().equals(wanted)) {
                found = Optional.of(operation);
                break;
            }
            others.add(operation.method().name());
        }
        if (found.isPresent()) {
            return found.get();
        }
        if (others.isEmpty()) {
            throw new RefusedException(
                    RefusedException.NOT_FOUND,
                    "The API has no /" + String.join("/", segments) + ".",
                    "The API is described at " + BASE + "/openapi.json.");
        }
        String allowed = String.join(", ", others);
        throw new RefusedException(
                RefusedException.METHOD_NOT_ALLOWED,
                method + " is not allowed here.",
                "Allowed methods: " + allowed + ".",
                Map.of("Allow", allowed));
    }

    private static boolean matches(List<String> template, List<String> segments) {
        if (template.size() != segments.size()) {
            return false;
        }
        for (int i = 0; i < template.size(); i++) {
            String piece = template.get(i);
            if (!Operation.isName(piece) && !piece.equals(segments.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static void admit(Operation operation, Optional<Caller> caller)
            throws RefusedException {
        if (operation.role().isEmpty()) {
            return;
        }
        Role needed = operation.role().get();
        if (caller.isEmpty()) {
            throw Door.closed();
        }
        if (!caller.get().role().covers(needed)) {
            throw new RefusedException(
                    RefusedException.FORBIDDEN,
                    "This needs the role "
                            + needed.word()
                            + "; "
                            + caller.get().name()
                            + " has "
                            + caller.get().role().word()
                            + ".",
                    "");
        }
    }

    private static Call call(
            Operation operation, Request request, Optional<Caller> caller, List<String> segments)
            throws RefusedException {
        Map<String, String> names = new LinkedHashMap<>();
        List<String> template = operation.segments();
        for (int i = 0; i < template.size(); i++) {
            String piece = template.get(i);
            if (Operation.isName(piece)) {
                names.put(piece.substring(1, piece.length() - 1), segments.get(i));
            }
        }
        int maxBytes = operation.role().isPresent() ? MAX_BODY_BYTES : MAX_STRANGERS_BODY_BYTES;
        Record body =
                operation.body().isPresent()
                        ? BodyReader.read(request.body(maxBytes), operation.body().get())
                        : null;
        return new Call(request, caller, names, request.parameters(), body);
    }
}
