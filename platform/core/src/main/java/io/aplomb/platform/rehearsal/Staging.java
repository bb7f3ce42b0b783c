package io.aplomb.platform.rehearsal;

import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Isolation;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.PlatformFile;
import io.aplomb.platform.model.SharedFiles;
import io.aplomb.platform.plan.Plan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The conditions under which a platform gets a copy of another's data. Immutable. */
public record Staging(PlatformFile file, PlatformFile production) {
    /** Returns the reasons for which it cannot. */
    public List<String> obstacles() {
        Platform staging = file.main();
        Platform source = production.main();
        List<String> obstacles = new ArrayList<>();
        for (Platform site : production.sites()) {
            if (site.name().equals(staging.name())
                    || site.machines().values().stream()
                            .anyMatch(staging.machines()::containsValue)) {
                return List.of(
                        "the file has the name or a machine of %s, whose backups these are; name the file of the staging platform"
                                .formatted(site.name()));
            }
        }
        if (staging.backups().isPresent()
                && source.backups().isPresent()
                && staging.backups().get().location().equals(source.backups().get().location())) {
            obstacles.add(
                    "the file's backups go to the repository of %s; remove 'backups', or choose another place"
                            .formatted(source.name()));
        }
        if (file.recovery().isPresent()) {
            obstacles.add("the file has a recovery site; remove that from a staging platform");
        }
        if (staging.staging().isEmpty()) {
            obstacles.add(
                    "the file is not that of a staging platform, which could not reach the customers; add 'staging: {}'");
        }
        if (staging.database().isEmpty() && !copiesFiles(staging)) {
            obstacles.add(
                    "the file has neither a database, nor shared files with 'staging.uploads'");
        }
        if (copiesFiles(staging)
                && !staging.applicationMachines().contains(staging.nodes().getFirst())) {
            obstacles.add(
                    "%s has no shared files; write a machine with an application first in 'machines'"
                            .formatted(staging.nodes().getFirst()));
        }
        otherDatabase().ifPresent(obstacles::add);
        return List.copyOf(obstacles);
    }

    /** Returns whether a refresh replaces the shared files of a platform. */
    public static boolean copiesFiles(Platform staging) {
        return staging.files().isPresent()
                && staging.staging().filter(Isolation::uploads).isPresent();
    }

    /** An application that production lacks begins with empty databases. */
    private Optional<String> otherDatabase() {
        Optional<String> own = file.main().database().map(Database::name);
        Optional<String> name = production.main().database().map(Database::name);
        if (own.isPresent() && name.isPresent() && !own.equals(name)) {
            return Optional.of(
                    "the backup's database has another name; write 'name: %s' in 'database'"
                            .formatted(name.get()));
        }
        for (Application application : file.main().applications()) {
            Optional<String> theirs =
                    production
                            .main()
                            .application(application.name())
                            .flatMap(Application::database);
            if (theirs.isPresent()
                    && application.database().isPresent()
                    && !theirs.equals(application.database())) {
                return Optional.of(
                        "the data of %1$s is in the database %2$s; give %1$s 'database: %2$s'"
                                .formatted(application.name(), theirs.get()));
            }
        }
        return Optional.empty();
    }

    /**
     * An application that the file lacks may share a database or a directory with one that it has.
     */
    private boolean isCopiedWithoutItsCode(Application application) {
        Platform staging = file.main();
        return staging.application(application.name()).isEmpty()
                && (!Collections.disjoint(application.databases(), staging.databases())
                        || (copiesFiles(staging)
                                && staging.files().flatMap(SharedFiles::owner).isPresent()));
    }

    /** Returns what the administrator must accept. */
    public List<Plan.Confirmation> confirmations() {
        Platform staging = file.main();
        List<Plan.Confirmation> all = new ArrayList<>();
        all.add(
                new Plan.Confirmation(
                        staging.name(),
                        "the databases%s of %s are replaced by a copy from %s"
                                .formatted(
                                        copiesFiles(staging) ? " and the shared files" : "",
                                        staging.name(),
                                        production.main().name())));
        List<String> unmasked =
                Stream.concat(
                                staging.applications().stream()
                                        .filter(application ->
                                                application.deployment().mask().isEmpty()),
                                production.main().applications().stream()
                                        .filter(this::isCopiedWithoutItsCode))
                        .map(Application::name)
                        .toList();
        if (!unmasked.isEmpty()) {
            all.add(
                    new Plan.Confirmation(
                            "unmasked",
                            "the real data of %s is copied as it is, for lack of a 'mask' command"
                                    .formatted(String.join(", ", unmasked))));
        }
        return all;
    }
}
