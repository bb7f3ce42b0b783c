package io.aplomb.platform.plan;

import io.aplomb.platform.compile.Operation;
import io.aplomb.platform.model.Database;
import io.aplomb.sites.model.Item;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.DestinationSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The commands that an administrator would type for a step. They are only shown, never run or
 * parsed.
 */
public final class CommandLines {
    private CommandLines() {}

    /**
     * Returns the commands of a step, each as the arguments of {@code aplomb}. Most steps have
     * none.
     */
    public static List<List<String>> of(Step step) {
        return switch (step) {
            case Step.Change it -> it.change().commands();
            case Step.Link it -> List.of(arguments("site link " + it.address()));
            case Step.Unlink it -> it.peer().isPresent() ? line("site unlink") : List.of();
            case Step.Perform it -> of(it.operation(), Database.SET);
            case Step.Forget it -> List.of(arguments(removal(it.operation())));
            default -> List.of();
        };
    }

    private static List<List<String>> of(Operation operation, String set) {
        return switch (operation) {
            case Operation.InValkey it -> of(it.operation(), it.set());
            case Operation.CreateSet it ->
                    line(
                            it.copy()
                                    ? "site add database %s --machines %s%s"
                                            .formatted(
                                                    set,
                                                    String.join(",", it.spec().nodes()),
                                                    options(it.item().options()))
                                    : "db create %s --machines %s %s"
                                            .formatted(
                                                    set,
                                                    String.join(",", it.spec().nodes()),
                                                    settings(it)));
            case Operation.AddReplica it -> line("db add %s %s".formatted(set, it.node()));
            case Operation.RemoveReplica _,
                    Operation.SetParameters _,
                    Operation.ChangeFileServer _ ->
                    List.of();
            case Operation.RemoveMachines it ->
                    it.names().stream()
                            .flatMap(each -> new ClusterChange.RemoveNode(each).commands().stream())
                            .toList();
            case Operation.RotateKeys _ -> new ClusterChange.RotateKeys().commands();
            case Operation.CreateDatabase it when !it.owner().equals(it.name()) -> List.of();
            case Operation.CreateDatabase it ->
                    line(
                            "db add-database %s %s --password-secret %s"
                                    .formatted(set, it.name(), it.secret()));
            case Operation.ConfigureSet it -> assignments("db set " + set, it.options());
            case Operation.CreateVolume it ->
                    line(
                            "volume create %s %s --on %s%s"
                                    .formatted(
                                            it.spec().name(),
                                            settings(it),
                                            String.join(",", it.mount().nodes()),
                                            it.spec().rootDisk() ? " --confirm root-disk" : ""));
            case Operation.OwnDirectory _,
                    Operation.CreateFile _,
                    Operation.RunRelease _,
                    Operation.Restore _,
                    Operation.EndRebuild _ ->
                    List.of();
            case Operation.CreateDestination it -> line(settings(it));
            case Operation.CreateJob it ->
                    line(
                            "backup create %s %s --to %s%s"
                                    .formatted(
                                            it.spec().name(),
                                            it.spec().source(),
                                            it.spec().destination(),
                                            options(it.scheduled().options())));
            case Operation.ScheduleJob it -> assignments("backup set " + it.job(), it.options());
            case Operation.Share it ->
                    it.item().kind() == Item.Kind.RESOURCE
                            ? List.of(
                                    arguments("site add " + it.item().label()),
                                    arguments("resource enable " + it.item().name()))
                            : line("site add %s %s".formatted(it.item().label(), it.end()));
            case Operation.OrderMirror it ->
                    new ClusterChange.OrderAfterFiles(it.mirror()).commands();
            case Operation.ConfigureSite it -> assignments("site set", it.options());
        };
    }

    /**
     * Returns the settings of an operation that cannot be changed once it is done, or an empty text
     * if all can.
     */
    static String settings(Operation operation) {
        return switch (operation) {
            case Operation.InValkey it -> settings(it.operation());
            case Operation.CreateSet it ->
                    "--engine " + it.spec().engine() + options(it.spec().options());
            case Operation.CreateVolume it ->
                    "--machines %s --disk %s --mount %s"
                            .formatted(
                                    String.join(",", it.spec().nodes()),
                                    it.spec().disk(),
                                    it.mount().directory());
            case Operation.CreateDestination(
                            DestinationSpec(String name, Destination.Access access)) ->
                    "backup add-destination %s %s%s"
                            .formatted(
                                    name,
                                    access.location(),
                                    access.credentialsSecret().isEmpty()
                                            ? ""
                                            : " --credentials " + access.credentialsSecret());
            default -> "";
        };
    }

    /** Returns the command that ends what an operation has set up. */
    static String removal(Operation operation) {
        return switch (operation) {
            case Operation.InValkey it -> removal(it.operation());
            case Operation.CreateSet it -> "resource delete " + it.spec().name();
            case Operation.CreateVolume it -> "volume remove " + it.spec().name();
            case Operation.CreateJob it -> "backup remove " + it.spec().name();
            case Operation.Share it -> "site remove " + it.item().label();
            default -> throw new IllegalArgumentException(operation + " cannot be undone");
        };
    }

    private static String options(Map<String, String> options) {
        return options.entrySet().stream()
                .map(each -> " --%s %s".formatted(each.getKey(), each.getValue()))
                .collect(Collectors.joining());
    }

    private static List<List<String>> assignments(String command, Map<String, String> options) {
        List<String> all = new ArrayList<>(arguments(command));
        options.forEach((name, value) -> all.add(name + "=" + value));
        return List.of(all);
    }

    private static List<List<String>> line(String text) {
        return List.of(arguments(text));
    }

    private static List<String> arguments(String text) {
        return List.of(text.strip().split(" ", -1));
    }
}
