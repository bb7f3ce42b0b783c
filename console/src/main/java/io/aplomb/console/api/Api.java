package io.aplomb.console.api;

import io.aplomb.base.Clock;
import io.aplomb.console.access.Authenticator;
import io.aplomb.console.access.Caller;
import io.aplomb.console.access.Role;
import io.aplomb.console.http.HttpStatusException;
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
    private static final int MAX_ANONYMOUS_BODY_BYTES = 4 * 1024;

    private final List<ApiOperation> table;
    private final Authenticator authenticator;
    private final Auditor auditor;

    public Api(ApiServices services, Clock clock) {
        this.auditor = new Auditor(services.audit(), clock);
        this.table = RoutingTable.of(services);
        this.authenticator = services.authenticator();
    }

    /**
     * Executes the requested operation.
     *
     * @throws HttpStatusException if the request is invalid or unauthorized, or the platform does
     *     not respond
     */
    public Reply handle(Request request) throws HttpStatusException {
        List<String> segments = request.segments();
        List<String> relativePath = segments.subList(Math.min(2, segments.size()), segments.size());
        ApiOperation operation = find(request.method(), relativePath);
        try {
            ApiCall call = authorizedCall(operation, request, relativePath);
            return auditor.execute(operation, call);
        } catch (IOException unavailable) {
            throw new HttpStatusException(
                    HttpStatusException.UNAVAILABLE,
                    Optional.ofNullable(unavailable.getMessage())
                            .orElse("The platform does not respond."),
                    "Try again, or run aplomb doctor to diagnose the problem.");
        }
    }

    /** Records a rejected cross-site request in the audit log. */
    public void auditCrossSite(Request request, HttpStatusException refused) {
        try {
            auditor.auditCrossSite(request, refused);
        } catch (IOException full) {
            LOG.warn("The audit log cannot be written.", full);
        }
    }

    /** Authenticates and authorizes the caller, and only then reads the request body. */
    private ApiCall authorizedCall(ApiOperation operation, Request request, List<String> segments)
            throws IOException, HttpStatusException {
        Optional<Caller> caller = Optional.empty();
        try {
            caller = authenticator.caller(request);
            caller.ifPresent(_ -> request.client().authenticated());
            authorize(operation, caller);
            return call(operation, request, caller, segments);
        } catch (HttpStatusException refused) {
            throw auditor.auditRefusal(operation, request, caller, refused);
        }
    }

    private ApiOperation find(String method, List<String> segments) throws HttpStatusException {
        String wanted = method.equals("HEAD") ? "GET" : method;
        List<String> others = new ArrayList<>();
        Optional<ApiOperation> found = Optional.empty();
        for (ApiOperation operation : table) {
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
            throw new HttpStatusException(
                    HttpStatusException.NOT_FOUND,
                    "The API has no /" + String.join("/", segments) + ".",
                    "The API is described at " + BASE + "/openapi.json.");
        }
        String allowed = String.join(", ", others);
        throw new HttpStatusException(
                HttpStatusException.METHOD_NOT_ALLOWED,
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
            if (!ApiOperation.isPlaceholder(piece) && !piece.equals(segments.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static void authorize(ApiOperation operation, Optional<Caller> caller)
            throws HttpStatusException {
        if (operation.role().isEmpty()) {
            return;
        }
        Role needed = operation.role().get();
        if (caller.isEmpty()) {
            throw Authenticator.missingCredentials();
        }
        if (!caller.get().role().covers(needed)) {
            throw new HttpStatusException(
                    HttpStatusException.FORBIDDEN,
                    "This needs the role "
                            + needed.label()
                            + "; "
                            + caller.get().name()
                            + " has "
                            + caller.get().role().label()
                            + ".",
                    "");
        }
    }

    private static ApiCall call(
            ApiOperation operation, Request request, Optional<Caller> caller, List<String> segments)
            throws HttpStatusException {
        Map<String, String> names = new LinkedHashMap<>();
        List<String> template = operation.segments();
        for (int i = 0; i < template.size(); i++) {
            String piece = template.get(i);
            if (ApiOperation.isPlaceholder(piece)) {
                names.put(piece.substring(1, piece.length() - 1), segments.get(i));
            }
        }
        int maxBytes = operation.role().isPresent() ? MAX_BODY_BYTES : MAX_ANONYMOUS_BODY_BYTES;
        Record body =
                operation.body().isPresent()
                        ? BodyReader.read(request.body(maxBytes), operation.body().get())
                        : null;
        return new ApiCall(request, caller, names, request.parameters(), body);
    }
}
