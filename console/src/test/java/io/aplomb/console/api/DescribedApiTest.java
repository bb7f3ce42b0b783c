package io.aplomb.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.aplomb.console.RunningConsole;
import io.aplomb.console.access.Role;
import java.io.InputStream;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies the API against its OpenAPI description by generating a test for each operation. New
 * operations are covered automatically, unless they use a new kind of name.
 */
class DescribedApiTest {

    /** Names that exist in the fake platform, by path parameter or body field. */
    private static final Map<String, String> NAMES =
            Map.ofEntries(
                    Map.entry("machine", "balancer-1"),
                    Map.entry("alsoOn", "balancer-2"),
                    Map.entry("node", "balancer-1"),
                    Map.entry("toNode", "balancer-2"),
                    Map.entry("id", "web"),
                    Map.entry("backend", "shop"),
                    Map.entry("application", "shop"),
                    Map.entry("database", "database"),
                    Map.entry("job", "nightly"),
                    Map.entry("run", "first"),
                    Map.entry("server", "shop-03"),
                    Map.entry("group", "shop"),
                    Map.entry("service", "http"),
                    Map.entry("role", "operator"),
                    Map.entry("text", "global"),
                    Map.entry("why", "a test"));

    /** Overrides for paths in which the same parameter names another kind of object. */
    private static final Map<String, String> NAMES_BELOW =
            Map.of(
                    "configurations", "haproxy.cfg",
                    "virtual-ips", "VI_1",
                    "tokens", "leaver");

    private static final String UNKNOWN_NAME = "nobody/\r\nX:y";

    @TempDir private static Path directory;
    private static RunningConsole console;
    private static JsonObject description;

    @BeforeAll
    static void start() throws Exception {
        console = RunningConsole.start(directory);
        description = console.read("/openapi.json").getAsJsonObject();
    }

    @AfterAll
    static void end() {
        console.close();
    }

    /** An operation as the description presents it to a client. */
    private record Described(String method, String path, JsonObject json) {

        Optional<Role> role() {
            JsonArray security = json.getAsJsonArray("security");
            return security.isEmpty()
                    ? Optional.empty()
                    : Role.of(
                            security.get(0)
                                    .getAsJsonObject()
                                    .getAsJsonArray("token")
                                    .get(0)
                                    .getAsString());
        }

        Optional<JsonObject> body() {
            return Optional.ofNullable(json.getAsJsonObject("requestBody")).map(Described::schema);
        }

        /** Returns the response schema for a status; for a stream, only the type. */
        JsonObject answer(int status) {
            JsonObject responses = json.getAsJsonObject("responses");
            String key = Integer.toString(status);
            return responses.getAsJsonObject(responses.has(key) ? key : "default");
        }

        boolean isStream() {
            return answer(200).getAsJsonObject("content").has("text/event-stream");
        }

        static JsonObject schema(JsonObject holder) {
            return holder.getAsJsonObject("content")
                    .getAsJsonObject("application/json")
                    .getAsJsonObject("schema");
        }
    }

    private static List<Described> operations() {
        List<Described> operations = new ArrayList<>();
        JsonObject paths = description.getAsJsonObject("paths");
        for (String path : paths.keySet()) {
            JsonObject methods = paths.getAsJsonObject(path);
            for (String method : methods.keySet()) {
                operations.add(
                        new Described(
                                method.toUpperCase(Locale.ROOT),
                                path,
                                methods.getAsJsonObject(method)));
            }
        }
        return operations;
    }

    @TestFactory
    List<DynamicTest> operation_isAsDescribed() {
        List<DynamicTest> tests = new ArrayList<>();
        for (Described operation : operations()) {
            String name = operation.method() + " " + operation.path();
            tests.add(DynamicTest.dynamicTest(name, () -> check(operation)));
        }
        assertThat(tests).hasSizeGreaterThan(40);
        return tests;
    }

    private static void check(Described operation) throws Exception {
        if (operation.role().isPresent()) {
            refusesAnonymous(operation);
            refusesLowerRoles(operation, operation.role().get());
        }
        if (operation.body().isPresent()) {
            refusesBadBodies(operation);
        }
        if (operation.path().contains("{")) {
            refusesUnknownNames(operation);
        }
        if (operation.isStream()) {
            streams(operation);
        } else {
            answers(operation);
        }
    }

    private static void refusesAnonymous(Described operation) throws Exception {
        var answer = console.ask(Optional.empty(), operation.method(), path(operation), "");
        assertError(operation, answer, 401);
        assertThat(answer.headers().firstValue("WWW-Authenticate")).contains("Bearer");
    }

    private static void refusesLowerRoles(Described operation, Role needed) throws Exception {
        if (needed == Role.VIEWER) {
            return;
        }
        Role lower = Role.values()[needed.ordinal() - 1];
        var answer = console.ask(Optional.of(lower), operation.method(), path(operation), "");
        assertError(operation, answer, 403);
        JsonObject auditEntry =
                console.read("/audit?lines=1").getAsJsonArray().get(0).getAsJsonObject();
        assertThat(auditEntry.get("who").getAsString()).isEqualTo(lower.label());
        assertThat(auditEntry.get("what").getAsString())
                .isEqualTo(operation.method() + " " + path(operation));
        assertThat(auditEntry.get("outcome").getAsString())
                .startsWith("refused: This needs the role");
    }

    private static void refusesBadBodies(Described operation) throws Exception {
        for (String body :
                List.of("{", "[]", "{\"nonsense\": 1}", "{\"text\": {}, \"token\": 1}")) {
            var answer = ask(operation, path(operation), body);
            assertThat(assertError(operation, answer, 400)).as(body).isNotBlank();
        }
    }

    private static void refusesUnknownNames(Described operation) throws Exception {
        String[] pieces = operation.path().split("/");
        for (int i = 0; i < pieces.length; i++) {
            if (pieces[i].startsWith("{")) {
                String[] changed = path(operation).split("/");
                changed[i] = URLEncoder.encode(UNKNOWN_NAME, StandardCharsets.UTF_8);
                var answer = ask(operation, String.join("/", changed), body(operation));
                assertThat(assertError(operation, answer, 404)).contains(UNKNOWN_NAME);
            }
        }
    }

    private static void answers(Described operation) throws Exception {
        var answer = ask(operation, path(operation), body(operation));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertFits(operation, answer);
    }

    private static void streams(Described operation) throws Exception {
        var request =
                console.request(operation.method(), RunningConsole.API + path(operation), "")
                        .header("Authorization", "Bearer " + console.token(Role.VIEWER))
                        .build();
        HttpResponse<InputStream> answer =
                HttpClient.newHttpClient().send(request, BodyHandlers.ofInputStream());
        try (InputStream stream = answer.body()) {
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.headers().firstValue("Content-Type")).contains("text/event-stream");
            assertThat(stream.read()).isNotNegative();
        }
    }

    private static String assertError(
            Described operation, HttpResponse<String> answer, int status) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        assertFits(operation, answer);
        return JsonParser.parseString(answer.body()).getAsJsonObject().get("error").getAsString();
    }

    private static void assertFits(Described operation, HttpResponse<String> answer) {
        JsonObject schema = Described.schema(operation.answer(answer.statusCode()));
        assertThat(answer.headers().firstValue("Content-Type")).contains("application/json");
        assertThat(
                        SchemaCheck.violations(
                                description, schema, JsonParser.parseString(answer.body())))
                .isEmpty();
    }

    /** Calls the operation with a sufficient role. */
    private static HttpResponse<String> ask(Described operation, String path, String body)
            throws Exception {
        return console.ask(operation.role(), operation.method(), path, body);
    }

    private static String path(Described operation) {
        String[] pieces = operation.path().split("/");
        for (int i = 0; i < pieces.length; i++) {
            if (pieces[i].startsWith("{")) {
                String name = pieces[i].substring(1, pieces[i].length() - 1);
                pieces[i] = NAMES.getOrDefault(name, NAMES_BELOW.getOrDefault(pieces[1], ""));
            }
        }
        return String.join("/", pieces);
    }

    /** Returns a body with all optional fields. */
    private static String body(Described operation) throws Exception {
        if (operation.path().equals("/tokens/{name}")) {
            console.tokens().add(NAMES_BELOW.getOrDefault("tokens", ""), Role.VIEWER);
        }
        if (operation.body().isEmpty()) {
            return "";
        }
        JsonObject schema = operation.body().get();
        String name = schema.get("$ref").getAsString().replaceFirst(".*/", "");
        JsonObject properties =
                description
                        .getAsJsonObject("components")
                        .getAsJsonObject("schemas")
                        .getAsJsonObject(name)
                        .getAsJsonObject("properties");
        JsonObject body = new JsonObject();
        for (String property : properties.keySet()) {
            body.add(property, sample(property, properties.getAsJsonObject(property)));
        }
        assertThat(SchemaCheck.violations(description, schema, body)).isEmpty();
        return body.toString();
    }

    private static JsonElement sample(String property, JsonObject schema) throws Exception {
        if (property.equals("seen")) {
            JsonElement versions = console.read("/configurations/balancer-1/haproxy.cfg/versions");
            return versions.getAsJsonArray().get(0).getAsJsonObject().get("number");
        }
        if (schema.has("items")) {
            JsonArray array = new JsonArray();
            array.add(sample(property, schema.getAsJsonObject("items")));
            return array;
        }
        if (schema.has("type") && schema.get("type").getAsString().equals("integer")) {
            return new JsonPrimitive(1);
        }
        return new JsonPrimitive(
                property.equals("token")
                        ? console.token(Role.VIEWER)
                        : NAMES.getOrDefault(property, "newcomer"));
    }
}
