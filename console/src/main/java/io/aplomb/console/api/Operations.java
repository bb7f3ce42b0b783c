package io.aplomb.console.api;

import com.google.gson.JsonObject;
import io.aplomb.console.access.Role;
import io.aplomb.console.api.Operation.Handler;
import io.aplomb.console.api.Operation.Method;
import io.aplomb.console.api.Operation.Note;
import io.aplomb.console.api.Operation.Query;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builder of the API's routing table. */
final class Operations {

    private final List<Operation> table = new ArrayList<>();

    /** Returns all operations of the API. */
    static List<Operation> of(Services services) {
        Operations operations = new Operations();
        new AccessOperations(services).addTo(operations);
        new PlatformOperations(services).addTo(operations);
        new ActionOperations(services).addTo(operations);
        new ConfigurationOperations(services).addTo(operations);
        operations.add(
                new Operation(
                        Method.GET,
                        "/openapi.json",
                        Optional.empty(),
                        "This description.",
                        List.of(),
                        Optional.empty(),
                        JsonObject.class,
                        Note.NEVER,
                        _ -> Json.reply(OpenApi.of(operations.table))));
        return List.copyOf(operations.table);
    }

    /** Adds a read-only operation. */
    void get(String path, Role role, String summary, Type answer, Handler handler) {
        get(path, role, summary, List.of(), answer, handler);
    }

    /** Adds a read-only operation with query parameters. */
    void get(
            String path,
            Role role,
            String summary,
            List<Query> queries,
            Type answer,
            Handler handler) {
        add(
                new Operation(
                        Method.GET,
                        path,
                        Optional.of(role),
                        summary,
                        queries,
                        Optional.empty(),
                        answer,
                        Note.NEVER,
                        handler));
    }

    void add(Operation operation) {
        table.add(operation);
    }
}
