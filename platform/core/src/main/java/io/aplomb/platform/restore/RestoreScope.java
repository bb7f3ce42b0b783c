package io.aplomb.platform.restore;

import io.aplomb.cluster.controller.SecretReferences;
import io.aplomb.cluster.model.Element;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.Valkey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The data of some applications. Immutable.
 *
 * @param secretsByApplication the secrets to which the resources of each application refer
 */
public record RestoreScope(
        Platform site, List<String> names, Map<String, Set<String>> secretsByApplication) {
    /** Returns the scope of some applications, which a cluster runs with a configuration. */
    public static RestoreScope of(Platform site, List<String> names, Element cib) {
        Map<String, Set<String>> secrets = new TreeMap<>();
        for (Application application : site.applications()) {
            secrets.put(
                    application.name(),
                    definitions(cib, application.name())
                            .flatMap(definition -> definition.parameters().values().stream())
                            .flatMap(value -> SecretReferences.in(value).stream())
                            .collect(Collectors.toSet()));
        }
        return new RestoreScope(site, names, secrets);
    }

    /** Returns the instances, the workers and the jobs of an application. */
    public static Stream<Definition> definitions(Element cib, String application) {
        return Stream.concat(
                Instance.of(cib, application).stream().map(Instance::definition),
                Background.of(cib, application).stream().map(Background::definition));
    }

    /** Returns the applications. */
    public List<Application> applications() {
        return site.applications().stream().filter(each -> names.contains(each.name())).toList();
    }

    /** Returns their databases. */
    public List<String> databases() {
        return all(Application::databases);
    }

    /** Returns their directories in the shared files. */
    public List<String> directories() {
        return all(this::directories);
    }

    private List<String> directories(Application application) {
        return site.files().map(files -> files.directory(application)).stream().toList();
    }

    /** Returns the sets of their Valkey servers. */
    public List<String> valkeys() {
        return site.valkeys().stream()
                .filter(valkey -> names.contains(valkey.application()))
                .map(Valkey::set)
                .toList();
    }

    /** Returns their secrets, without the passwords of the servers, which stay as they are. */
    public List<String> secrets() {
        Set<String> passwords = new HashSet<>();
        site.valkeys().forEach(valkey -> passwords.add(valkey.secret()));
        site.database()
                .ifPresent(database -> {
                    passwords.add(database.secret());
                    site.otherDatabases().forEach(name -> passwords.add(database.secret(name)));
                });
        return all(this::secrets).stream().filter(name -> !passwords.contains(name)).toList();
    }

    private Set<String> secrets(Application application) {
        return secretsByApplication.getOrDefault(application.name(), Set.of());
    }

    private List<String> all(Function<Application, Collection<String>> parts) {
        return applications().stream()
                .flatMap(each -> parts.apply(each).stream())
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Describes the other applications whose data a restore would change while they run.
     *
     * @param secrets those that get other values
     */
    List<String> conflicts(RestoreGoal goal, List<String> secrets) {
        List<String> conflicts = new ArrayList<>();
        for (Application other : site.applications()) {
            List<String> shared = new ArrayList<>();
            other.databases().stream()
                    .filter(name -> goal.request().server() || databases().contains(name))
                    .forEach(name -> shared.add("the database " + name));
            directories(other).stream()
                    .filter(path -> goal.files().isPresent() && directories().contains(path))
                    .forEach(path -> shared.add("the files in " + path));
            secrets.stream()
                    .filter(secrets(other)::contains)
                    .forEach(name -> shared.add("the secret " + name));
            if (!names.contains(other.name()) && !shared.isEmpty()) {
                conflicts.add(
                        "%s uses %s too; name it as well"
                                .formatted(other.name(), String.join(" and ", shared)));
            }
        }
        return conflicts;
    }
}
