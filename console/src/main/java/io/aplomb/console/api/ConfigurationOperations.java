package io.aplomb.console.api;

import com.google.gson.reflect.TypeToken;
import io.aplomb.api.platform.Outcome;
import io.aplomb.console.access.Role;
import io.aplomb.console.api.Operation.Kind;
import io.aplomb.console.api.Operation.Method;
import io.aplomb.console.api.Operation.Note;
import io.aplomb.console.api.Operation.Query;
import io.aplomb.console.backend.Platform;
import io.aplomb.console.backend.Platform.Document;
import io.aplomb.console.backend.Platform.DocumentName;
import io.aplomb.console.backend.Platform.Version;
import io.aplomb.console.http.RefusedException;
import io.aplomb.console.http.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** API operations on the configurations of all machines and their histories. */
final class ConfigurationOperations {

    private static final String DOCUMENT = "/configurations/{machine}/{name}";

    private final Platform platform;

    ConfigurationOperations(Services services) {
        this.platform = services.platform();
    }

    /** The text of a configuration. */
    record Text(String text) {}

    /** A request to apply a configuration. @param seen the version that the user edited @param alsoOn further machines that have a configuration of this name */
    record Change(String text, int seen, String why, List<String> alsoOn) {}

    /** A request to apply the text of an earlier version. */
    record Return(int version, int seen, String why, List<String> alsoOn) {}

    void addTo(Operations table) {
        table.get(
                "/configurations",
                Role.VIEWER,
                "Lists the active configurations of all machines.",
                listOf(Document.class),
                _ -> Json.reply(platform.documents()));
        table.add(
                new Operation(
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
                        Note.AFTER,
                        this::text));
        table.get(
                DOCUMENT + "/versions",
                Role.VIEWER,
                "Returns the history of a configuration, newest first.",
                listOf(Version.class),
                call -> Json.reply(platform.versions(document(call))));
        table.add(
                new Operation(
                        Method.POST,
                        DOCUMENT + "/check",
                        Optional.of(Role.OPERATOR),
                        "Validates a text without applying it.",
                        List.of(),
                        Optional.of(Text.class),
                        Outcome.class,
                        Note.NEVER,
                        call ->
                                Json.outcome(
                                        platform.check(
                                                document(call), call.body(Text.class).text()))));
        table.add(
                new Operation(
                        Method.PUT,
                        DOCUMENT,
                        Optional.of(Role.ADMIN),
                        "Applies a text to all named machines, or to none.",
                        List.of(),
                        Optional.of(Change.class),
                        Outcome.class,
                        Note.BEFORE,
                        this::apply));
        table.add(
                new Operation(
                        Method.POST,
                        DOCUMENT + "/roll-back",
                        Optional.of(Role.ADMIN),
                        "Rolls back to an earlier version.",
                        List.of(),
                        Optional.of(Return.class),
                        Outcome.class,
                        Note.BEFORE,
                        this::rollBack));
    }

    private Reply text(Call call) throws IOException, RefusedException {
        DocumentName document = document(call);
        Optional<Integer> version = Optional.empty();
        if (call.queries().containsKey("version")) {
            int number = call.number("version", 1, Integer.MAX_VALUE);
            checkVersion(document, number);
            version = Optional.of(number);
        }
        return Json.reply(new Text(platform.text(document, version)));
    }

    private Reply apply(Call call) throws IOException, RefusedException {
        Change change = call.body(Change.class);
        List<DocumentName> documents = documents(call, change.alsoOn());
        return Json.outcome(
                platform.apply(
                        documents, change.seen(), change.text(), call.author(), change.why()));
    }

    private Reply rollBack(Call call) throws IOException, RefusedException {
        Return wanted = call.body(Return.class);
        List<DocumentName> documents = documents(call, wanted.alsoOn());
        checkVersion(documents.getFirst(), wanted.version());
        String text = platform.text(documents.getFirst(), Optional.of(wanted.version()));
        return Json.outcome(
                platform.apply(documents, wanted.seen(), text, call.author(), wanted.why()));
    }

    private void checkVersion(DocumentName document, int number)
            throws IOException, RefusedException {
        List<Version> versions = platform.versions(document);
        if (versions.stream().noneMatch(version -> version.number() == number)) {
            throw new RefusedException(
                    RefusedException.NOT_FOUND,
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

    private DocumentName document(Call call) throws IOException, RefusedException {
        return documents(call, List.of()).getFirst();
    }

    /** Returns the target documents, starting with the one named in the path. */
    private List<DocumentName> documents(Call call, List<String> alsoOn)
            throws IOException, RefusedException {
        List<DocumentName> known = platform.documents().stream().map(Document::name).toList();
        List<String> machines = new ArrayList<>(List.of(call.name("machine")));
        machines.addAll(alsoOn);
        List<DocumentName> documents = new ArrayList<>();
        for (String machine : machines) {
            Names.check(
                    "machine with configurations",
                    machine,
                    known.stream().map(DocumentName::machine));
            Names.check(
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
