package io.aplomb.console.api;

import com.google.gson.reflect.TypeToken;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.console.access.Role;
import io.aplomb.console.api.ApiOperation.AuditMode;
import io.aplomb.console.api.ApiOperation.Kind;
import io.aplomb.console.api.ApiOperation.Method;
import io.aplomb.console.api.ApiOperation.Query;
import io.aplomb.console.backend.Platform;
import io.aplomb.console.backend.Platform.Document;
import io.aplomb.console.backend.Platform.DocumentName;
import io.aplomb.console.backend.Platform.Version;
import io.aplomb.console.http.HttpStatusException;
import io.aplomb.console.http.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** API operations on the configurations of all machines and their histories. */
final class ConfigurationOperations {

    private static final String DOCUMENT = "/configurations/{machine}/{name}";

    /** The files that each {@code aplomb apply} writes anew. */
    private static final List<String> GENERATED = List.of("haproxy.cfg", "default.vcl");

    private final Platform platform;

    ConfigurationOperations(ApiServices services) {
        this.platform = services.platform();
    }

    /** The text of a configuration. */
    record Text(String text) {}

    /**
     * A request to apply a configuration.
     *
     * @param seen the version that the user edited
     * @param alsoOn further machines that have a configuration of this name
     */
    record ApplyRequest(String text, int seen, String why, List<String> alsoOn) {}

    /** A request to apply the text of an earlier version. */
    record RollbackRequest(int version, int seen, String why, List<String> alsoOn) {}

    void addTo(RoutingTable table) {
        table.get(
                "/configurations",
                Role.VIEWER,
                "Lists the active configurations of all machines.",
                listOf(Document.class),
                _ -> JsonResponses.reply(platform.documents()));
        table.add(
                new ApiOperation(
                        Method.GET,
                        DOCUMENT,
                        Optional.of(Role.OPERATOR),
                        "Returns the text of a configuration, which may contain passwords.",
                        List.of(
                                new Query(
                                        "version",
                                        Kind.NUMBER,
                                        "1",
                                        "version number; the active version by default")),
                        Optional.empty(),
                        Text.class,
                        AuditMode.AFTER,
                        this::text));
        table.get(
                DOCUMENT + "/versions",
                Role.VIEWER,
                "Returns the history of a configuration, newest first.",
                listOf(Version.class),
                call -> JsonResponses.reply(platform.versions(document(call))));
        table.add(
                new ApiOperation(
                        Method.POST,
                        DOCUMENT + "/check",
                        Optional.of(Role.OPERATOR),
                        "Validates a text without applying it.",
                        List.of(),
                        Optional.of(Text.class),
                        ActionOutcome.class,
                        AuditMode.BEFORE,
                        call ->
                                JsonResponses.outcome(
                                        platform.check(
                                                document(call), call.body(Text.class).text()))));
        table.add(
                new ApiOperation(
                        Method.PUT,
                        DOCUMENT,
                        Optional.of(Role.ADMIN),
                        "Applies a text to all named machines, or to none.",
                        List.of(),
                        Optional.of(ApplyRequest.class),
                        ActionOutcome.class,
                        AuditMode.BEFORE,
                        this::apply));
        table.add(
                new ApiOperation(
                        Method.POST,
                        DOCUMENT + "/roll-back",
                        Optional.of(Role.ADMIN),
                        "Rolls back to an earlier version.",
                        List.of(),
                        Optional.of(RollbackRequest.class),
                        ActionOutcome.class,
                        AuditMode.BEFORE,
                        this::rollBack));
    }

    private Reply text(ApiCall call) throws IOException, HttpStatusException {
        DocumentName document = document(call);
        Optional<Integer> version = Optional.empty();
        if (call.queries().containsKey("version")) {
            int number = call.number("version", 1, Integer.MAX_VALUE);
            checkVersion(document, number);
            version = Optional.of(number);
        }
        return JsonResponses.reply(new Text(platform.text(document, version)));
    }

    private Reply apply(ApiCall call) throws IOException, HttpStatusException {
        ApplyRequest change = call.body(ApplyRequest.class);
        List<DocumentName> documents = documents(call, change.alsoOn());
        refuseGenerated(call.name("name"));
        return JsonResponses.outcome(
                platform.apply(
                        documents, change.seen(), change.text(), call.author(), change.why()));
    }

    private Reply rollBack(ApiCall call) throws IOException, HttpStatusException {
        RollbackRequest rollback = call.body(RollbackRequest.class);
        List<DocumentName> documents = documents(call, rollback.alsoOn());
        refuseGenerated(call.name("name"));
        checkVersion(documents.getFirst(), rollback.version());
        String text = platform.text(documents.getFirst(), Optional.of(rollback.version()));
        return JsonResponses.outcome(
                platform.apply(documents, rollback.seen(), text, call.author(), rollback.why()));
    }

    private void refuseGenerated(String name) throws IOException, HttpStatusException {
        ClusterOverview cluster = platform.snapshot().cluster();
        if (cluster != null && cluster.service() != null && GENERATED.contains(name)) {
            throw new HttpStatusException(
                    HttpStatusException.CONFLICT,
                    name + " is generated from the platform file.",
                    "Change that file, and run: aplomb apply");
        }
    }

    private void checkVersion(DocumentName document, int number)
            throws IOException, HttpStatusException {
        List<Version> versions = platform.versions(document);
        if (versions.stream().noneMatch(version -> version.number() == number)) {
            throw new HttpStatusException(
                    HttpStatusException.NOT_FOUND,
                    document.name()
                            + " on "
                            + document.machine()
                            + " has no version "
                            + number
                            + ".",
                    versions.isEmpty()
                            ? ""
                            : "The newest is " + versions.getFirst().number() + ".");
        }
    }

    private DocumentName document(ApiCall call) throws IOException, HttpStatusException {
        return documents(call, List.of()).getFirst();
    }

    /** Returns the target documents, starting with the one named in the path. */
    private List<DocumentName> documents(ApiCall call, List<String> alsoOn)
            throws IOException, HttpStatusException {
        List<DocumentName> known = platform.documents().stream().map(Document::name).toList();
        List<String> machines = new ArrayList<>(List.of(call.name("machine")));
        machines.addAll(alsoOn);
        List<DocumentName> documents = new ArrayList<>();
        for (String machine : machines) {
            NameValidator.check(
                    "machine with configurations",
                    machine,
                    known.stream().map(DocumentName::machine));
            NameValidator.check(
                    "configuration on " + machine,
                    call.name("name"),
                    known.stream()
                            .filter(name -> name.machine().equals(machine))
                            .map(DocumentName::name));
            DocumentName document = new DocumentName(machine, call.name("name"));
            if (!documents.contains(document)) {
                documents.add(document);
            }
        }
        return documents;
    }

    private static java.lang.reflect.Type listOf(Class<?> element) {
        return TypeToken.getParameterized(List.class, element).getType();
    }
}
