package io.aplomb.console.api;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.console.access.Role;
import io.aplomb.console.api.ApiOperation.Kind;
import io.aplomb.console.api.ApiOperation.Query;
import io.aplomb.console.http.Reply;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Locale;

/** Generates the OpenAPI 3.1 description from the routing table. */
final class OpenApi {

    private static final String JSON = "application/json";
    private static final String DESCRIPTION = "description";
    private static final String SCHEMA = "schema";

    private final Schemas schemas = new Schemas();

    private OpenApi() {}

    static JsonObject of(List<ApiOperation> table) {
        return new OpenApi().describe(table);
    }

    private JsonObject describe(List<ApiOperation> table) {
        JsonObject paths = new JsonObject();
        for (ApiOperation operation : table) {
            JsonObject path = paths.getAsJsonObject(operation.path());
            if (path == null) {
                path = new JsonObject();
                paths.add(operation.path(), path);
            }
            path.add(operation.method().name().toLowerCase(Locale.ROOT), operation(operation));
        }
        JsonObject info = new JsonObject();
        info.addProperty("title", "Aplomb console");
        info.addProperty("version", "1");
        info.addProperty(
                DESCRIPTION,
                "Monitors and controls a platform. Roles: a viewer has read-only"
                        + " access, an operator acts on running services, an admin changes"
                        + " configurations, fences nodes and manages tokens.");
        JsonObject server = new JsonObject();
        server.addProperty("url", Api.BASE);
        JsonObject components = new JsonObject();
        components.add("schemas", schemas.named());
        components.add("securitySchemes", securitySchemes());
        JsonObject all = new JsonObject();
        all.addProperty("openapi", "3.1.0");
        all.add("info", info);
        all.add("servers", array(server));
        all.add("paths", paths);
        all.add("components", components);
        return all;
    }

    private JsonObject operation(ApiOperation operation) {
        JsonObject json = new JsonObject();
        json.addProperty("operationId", identifier(operation));
        json.addProperty("summary", operation.summary());
        operation
                .role()
                .ifPresent(role ->
                        json.addProperty(DESCRIPTION, "Needs the role " + role.label() + "."));
        json.add("tags", array(new JsonPrimitive(operation.segments().getFirst())));
        JsonArray parameters = parameters(operation);
        if (!parameters.isEmpty()) {
            json.add("parameters", parameters);
        }
        operation
                .body()
                .ifPresent(body -> {
                    JsonObject request = new JsonObject();
                    request.add("content", content(JSON, schemas.of(body)));
                    json.add("requestBody", request);
                });
        json.add("responses", responses(operation));
        json.add("security", security(operation));
        return json;
    }

    /** Returns the operation ID, such as {@code postNodesNodeStandby}. */
    private static String identifier(ApiOperation operation) {
        StringBuilder id = new StringBuilder(operation.method().name().toLowerCase(Locale.ROOT));
        for (String segment : operation.path().split("[^A-Za-z0-9]+", -1)) {
            if (!segment.isEmpty()) {
                id.append(Character.toUpperCase(segment.charAt(0))).append(segment.substring(1));
            }
        }
        return id.toString();
    }

    private static JsonArray parameters(ApiOperation operation) {
        JsonArray parameters = new JsonArray();
        for (String segment : operation.segments()) {
            if (ApiOperation.isPlaceholder(segment)) {
                JsonObject parameter = new JsonObject();
                parameter.addProperty("name", segment.substring(1, segment.length() - 1));
                parameter.addProperty("in", "path");
                parameter.addProperty("required", true);
                parameter.add(SCHEMA, Schemas.simple("string"));
                parameters.add(parameter);
            }
        }
        for (Query query : operation.queries()) {
            JsonObject parameter = new JsonObject();
            parameter.addProperty("name", query.name());
            parameter.addProperty("in", "query");
            parameter.addProperty(DESCRIPTION, query.summary());
            JsonObject schema = Schemas.simple(query.kind() == Kind.NUMBER ? "integer" : "string");
            if (query.kind() == Kind.NUMBER) {
                schema.addProperty("minimum", 1);
            } else if (query.kind() == Kind.TIME) {
                schema.addProperty("pattern", TimeSpans.PATTERN);
            }
            parameter.add(SCHEMA, schema);
            parameter.addProperty("example", query.example());
            parameters.add(parameter);
        }
        return parameters;
    }

    private JsonObject responses(ApiOperation operation) {
        JsonObject responses = new JsonObject();
        Type type = operation.responseType();
        JsonObject done =
                type == Reply.Stream.class
                        ? content("text/event-stream", Schemas.simple("string"))
                        : content(JSON, schemas.of(type));
        responses.add("200", response("Success.", done));
        if (type == ActionOutcome.class) {
            responses.add(
                    "409",
                    response(
                            "The action was not performed; the body gives the reason.",
                            content(JSON, schemas.of(type))));
        }
        responses.add(
                "default",
                response(
                        "An error, with advice.",
                        content(JSON, schemas.of(JsonResponses.ErrorBody.class))));
        return responses;
    }

    private static JsonObject response(String description, JsonObject content) {
        JsonObject response = new JsonObject();
        response.addProperty(DESCRIPTION, description);
        response.add("content", content);
        return response;
    }

    private static JsonObject content(String mediaType, JsonObject schema) {
        JsonObject media = new JsonObject();
        media.add(SCHEMA, schema);
        JsonObject content = new JsonObject();
        content.add(mediaType, media);
        return content;
    }

    private static JsonArray security(ApiOperation operation) {
        if (operation.role().isEmpty()) {
            return new JsonArray();
        }
        JsonArray roles = new JsonArray();
        operation.role().map(Role::label).ifPresent(roles::add);
        JsonObject token = new JsonObject();
        token.add("token", roles);
        JsonObject session = new JsonObject();
        session.add("session", roles);
        JsonArray either = new JsonArray();
        either.add(token);
        either.add(session);
        return either;
    }

    private static JsonObject securitySchemes() {
        JsonObject token = Schemas.simple("http");
        token.addProperty("scheme", "bearer");
        JsonObject session = Schemas.simple("apiKey");
        session.addProperty("in", "cookie");
        session.addProperty("name", "aplomb-session");
        session.addProperty(
                DESCRIPTION,
                "Set by POST /session. The requested port is appended to the cookie name. Valid only"
                        + " with the header Aplomb-Session-Key of that response.");
        JsonObject schemes = new JsonObject();
        schemes.add("token", token);
        schemes.add("session", session);
        return schemes;
    }

    private static JsonArray array(JsonElement only) {
        JsonArray array = new JsonArray();
        array.add(only);
        return array;
    }
}
