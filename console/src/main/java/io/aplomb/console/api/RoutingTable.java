package io.aplomb.console.api;

import com.google.gson.JsonObject;
import io.aplomb.console.access.Role;
import io.aplomb.console.api.ApiOperation.AuditMode;
import io.aplomb.console.api.ApiOperation.Handler;
import io.aplomb.console.api.ApiOperation.Method;
import io.aplomb.console.api.ApiOperation.Query;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builder of the API's routing table. */
final class RoutingTable {

    private final List<ApiOperation> table = new ArrayList<>();

    /** Returns all operations of the API. */
    static List<ApiOperation> of(ApiServices services) {
        RoutingTable operations = new RoutingTable();
        new AccessOperations(services).addTo(operations);
        new PlatformOperations(services).addTo(operations);
        new ActionOperations(services).addTo(operations);
        new CommandOperations(services).addTo(operations);
        new ConfigurationOperations(services).addTo(operations);
        operations.add(
                new ApiOperation(
                        Method.GET,
                        "/openapi.json",
                        Optional.empty(),
                        "This description.",
                        List.of(),
                        Optional.empty(),
                        JsonObject.class,
                        AuditMode.NEVER,
                        _ -> JsonResponses.reply(OpenApi.of(operations.table))));
        return List.copyOf(operations.table);
    }

    /** Adds a read-only operation. */
    void get(String path, Role role, String summary, Type responseType, Handler handler) {
        get(path, role, summary, List.of(), responseType, handler);
    }

    /** Adds a read-only operation with query parameters. */
    void get(
            String path,
            Role role,
            String summary,
            List<Query> queries,
            Type responseType,
            Handler handler) {
        add(
                new ApiOperation(
                        Method.GET,
                        path,
                        Optional.of(role),
                        summary,
                        queries,
                        Optional.empty(),
                        responseType,
                        AuditMode.NEVER,
                        handler));
    }

    void add(ApiOperation operation) {
        table.add(operation);
    }
}
