package io.aplomb.platform.init.compose;

import io.aplomb.base.ShellQuoting;
import io.aplomb.platform.init.Inferred;
import io.aplomb.platform.init.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The conversion of the variables of an application's services into its one {@code environment}. It
 * has the server's values, and the line of each other service says how its own differ. Not
 * thread-safe.
 */
final class Environments {
    private static final String FILE_SUFFIX = "_FILE";

    /** The address at which a file for one computer reaches its own application. */
    private static final Pattern LOCAL_URL =
            Pattern.compile("^https?://(localhost|127\\.0\\.0\\.1)(:[0-9]+)?(?=/|$)");

    private static final String PUBLIC_URL_VARIABLE =
            "(.*_)?(APP|BASE|PUBLIC|ROOT|SITE|EXTERNAL|NEXTAUTH)_?URL|(?i:url)";

    private final Inferred inferred;
    private final List<StoreReferences> stores;
    private final Set<StoreReferences> named = new HashSet<>();
    private final Map<String, Setting> common = new LinkedHashMap<>();
    private final Map<String, Map<String, Setting>> byService = new HashMap<>();

    /** The texts of the settings before their secrets were hidden. */
    private final IdentityHashMap<Setting, String> originals = new IdentityHashMap<>();

    Environments(Inferred inferred, List<StoreReferences> stores) {
        this.inferred = inferred;
        this.stores = stores;
    }

    /** Adds the variables of the server, which is the first service, and of its companions. */
    void add(List<Service> services) {
        services.forEach(each -> byService.put(each.name(), converted(each)));
        common.putAll(variables(services.getFirst()));
        // A line cannot refer to a secret or to a variable of the platform.
        for (Service service : services) {
            variables(service)
                    .forEach((name, value) -> {
                        if (Marks.isIn(value.text())) {
                            common.putIfAbsent(name, value);
                        }
                    });
        }
    }

    /** Returns the start of a companion's line, which removes the variables of other services. */
    String removals(Service service) {
        String options =
                common.keySet().stream()
                        .filter(name -> !variables(service).containsKey(name))
                        .map("-u %s "::formatted)
                        .collect(Collectors.joining());
        return options.isEmpty() ? "" : "env " + options;
    }

    /** Returns the assignments that only a companion must get. */
    List<String> assignments(Service service) {
        List<String> assignments = new ArrayList<>();
        variables(service)
                .forEach((name, value) -> {
                    Setting usual = common.get(name);
                    if (usual != null
                            && Objects.equals(originals.get(usual), originals.get(value))) {
                        return;
                    } else if (!Marks.isIn(value.text())) {
                        assignments.add(ShellQuoting.quoted(name + "=" + value.text()));
                    } else {
                        inferred.note(
                                value.position(),
                                "left out: this value of %s; all containers get that of the server"
                                        .formatted(name));
                    }
                });
        return assignments;
    }

    /** Returns whether a variable has led to a store. */
    boolean names(StoreReferences store) {
        return named.contains(store);
    }

    /** Returns the place of a variable that selects SQLite. */
    Optional<Setting> sqlite() {
        return common.values().stream()
                .filter(each -> each.text().matches("(?is)(jdbc:)?sqlite.*|.*\\.sqlite3?"))
                .findFirst();
    }

    void write() {
        common.forEach((name, value) ->
                inferred.application()
                        .section("environment")
                        .put(
                                name,
                                Marks.resolved(value.text(), value.position(), inferred),
                                value.position()));
    }

    private Map<String, Setting> variables(Service service) {
        return byService.getOrDefault(service.name(), Map.of());
    }

    private Map<String, Setting> converted(Service service) {
        Map<String, Setting> variables = withSecretFiles(service);
        // Such a variable only declares the port.
        variables.keySet().removeIf(name -> name.matches("SERVICE_(URL|FQDN)_.*"));
        for (StoreReferences store : stores) {
            store.rewritten(variables)
                    .ifPresent(changed -> {
                        named.add(store);
                        variables.putAll(changed);
                    });
        }
        variables.replaceAll((name, value) -> {
            String original = withSite(name, value.text());
            Setting hidden = value.with(Passwords.hidden(name, original));
            originals.put(hidden, original);
            return hidden;
        });
        variables.forEach((name, value) -> {
            if (!name.matches("[A-Za-z_]\\w*")) {
                service.element()
                        .refuse(
                                "the variable in %s has other characters than letters, digits and '_' in its name"
                                        .formatted(value.position()),
                                "many images accept the name in upper case, with '_' for each '.'");
            }
        });
        return variables;
    }

    private static String withSite(String name, String value) {
        return name.matches(PUBLIC_URL_VARIABLE)
                ? LOCAL_URL.matcher(value).replaceFirst(Site.URL)
                : value;
    }

    /** By convention, an image that reads a secret's file from NAME_FILE also reads NAME. */
    private Map<String, Setting> withSecretFiles(Service service) {
        Map<String, Setting> variables = new LinkedHashMap<>(service.environment());
        for (Element item : service.element().items("secrets")) {
            String secret =
                    (item.isMap() ? item.get("source") : Optional.of(item))
                            .map(Element::text)
                            .orElse("");
            String target =
                    item.isMap() ? item.get("target").map(Element::text).orElse(secret) : secret;
            String path = target.startsWith("/") ? target : "/run/secrets/" + target;
            List<String> readers =
                    variables.entrySet().stream()
                            .filter(each ->
                                    each.getKey().endsWith(FILE_SUFFIX)
                                            && each.getValue().text().equals(path))
                            .map(Map.Entry::getKey)
                            .toList();
            if (readers.isEmpty()) {
                item.refuse(
                        "a secret reaches a container only in a variable, and no NAME_FILE names this one",
                        "give it in 'environment'");
            }
            for (String reader : readers) {
                String name = reader.replaceFirst("_*" + FILE_SUFFIX + "$", "");
                variables.remove(reader);
                variables.put(name, new Setting(Marks.asked(secret), item.position()));
                inferred.note(item.position(), "%s takes the place of %s".formatted(name, reader));
            }
        }
        return variables;
    }
}
