package io.aplomb.sites.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.FormerSecrets;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ResourceStates;
import io.aplomb.cluster.node.SecretStore;
import io.aplomb.databases.model.HistoryEntry;
import io.aplomb.databases.model.SetSummary;
import io.aplomb.databases.node.SetStore;
import io.aplomb.sites.model.Configuration;
import io.aplomb.sites.model.Item;
import io.aplomb.storage.mirror.MirrorSummary;
import io.aplomb.storage.mirror.node.SiteMirror;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The items of this site, as far as they exist in its cluster. Thread-safe. */
public record LocalItems(ClusterNode node, Services services, Configuration configuration) {

    /** Returns the replica sets, by name. */
    public Map<String, SiteDatabase> databases() {
        List<String> existing = SetStore.names(node.state());
        Map<String, SiteDatabase> all = new TreeMap<>();
        configuration.names(Item.Kind.DATABASE).stream()
                .filter(existing::contains)
                .forEach(name ->
                        all.put(
                                name,
                                new SiteDatabase(new SetStore(node, name), services.servers())));
        return all;
    }

    /** Returns the ends of the mirrors, by name. */
    public Map<String, SiteMirror> directories() {
        Map<String, SiteMirror> all = new TreeMap<>();
        configuration
                .names(Item.Kind.DIRECTORY)
                .forEach(name -> all.put(name, services.mirror(node, name)));
        all.values().removeIf(each -> !each.exists());
        return all;
    }

    /** Returns the resources that depend on the ticket, in the latest state. */
    public Application application() {
        return new Application(node.state(), configuration.names(Item.Kind.RESOURCE));
    }

    /** Grants or revokes a ticket of the scheduler, unless it is so already. */
    public void setTicket(String ticket, boolean granted) throws IOException, InterruptedException {
        if (application().isGranted(ticket) != granted) {
            ResourceStates.submit(
                    node, new Command.SetTicket(ticket, "granted", Boolean.toString(granted)));
        }
    }

    /** Returns the files and the secrets. */
    List<Item> texts() {
        return configuration.items().stream()
                .filter(each -> each.kind() == Item.Kind.FILE || each.kind() == Item.Kind.SECRET)
                .toList();
    }

    /** Returns what a standby site copies: the {@link #texts}, and the replication passwords. */
    List<Item> copiedTexts() {
        return Stream.concat(texts().stream(), replicationSecrets()).distinct().toList();
    }

    private Stream<Item> replicationSecrets() {
        return databases().values().stream()
                .map(each ->
                        new Item(Item.Kind.SECRET, each.store().set().settings().loginSecret()));
    }

    /**
     * Returns the content of a file or of a secret.
     *
     * @throws IOException if there is none, or the machines have different ones
     */
    public String text(Item item) throws IOException {
        if (item.kind() == Item.Kind.SECRET) {
            return new SecretStore(node, services.state()).value(item.name());
        }
        ClusterState state = node.state();
        List<String> texts =
                state.documents().find(item.name()).stream()
                        .flatMap(document -> document.current().texts().entrySet().stream())
                        .filter(each -> state.membership().find(each.getKey()).isPresent())
                        .map(Map.Entry::getValue)
                        .distinct()
                        .toList();
        if (texts.size() != 1) {
            throw new IOException(
                    (texts.isEmpty()
                                            ? "no machine has the file %s"
                                            : "the machines have different texts of %s")
                                    .formatted(item.name())
                            + "; see: aplomb config list");
        }
        return texts.getFirst();
    }

    /**
     * Returns the item whose text the other site gets in place of one. Until the rollout of a
     * secret begins, that is the former value, with which the applications have written the data.
     */
    Item inUse(Item item) {
        return item.kind() == Item.Kind.SECRET
                ? new Item(
                        Item.Kind.SECRET,
                        FormerSecrets.nameInUse(node.state().configuration(), item.name()))
                : item;
    }

    /** Returns a text that changes with a file or a secret, and does not reveal it. */
    String stamp(Item item) {
        ClusterState state = node.state();
        return item.kind() == Item.Kind.SECRET
                ? Optional.ofNullable(state.secrets().get(item.name()))
                        .map(each -> each.atMs() + "-" + each.ciphertext().hashCode())
                        .orElse("")
                : state.documents()
                        .find(item.name())
                        .map(each -> each.current().number() + "-" + each.current().atMs())
                        .orElse("");
    }

    /** Returns whether the other site may read a file or a secret. */
    boolean isShared(Item item) {
        return copiedTexts().contains(item);
    }

    /** Returns where the items have first saved data since a time, by item and node. */
    Map<String, String> setAsideSince(long sinceMs) {
        Map<String, String> places = new TreeMap<>();
        for (Map.Entry<String, SiteDatabase> database : databases().entrySet()) {
            for (HistoryEntry each : database.getValue().store().set().history()) {
                if (each.kind() == HistoryEntry.Kind.DIVERGED && each.atMs() >= sinceMs) {
                    places.putIfAbsent(
                            "database %s on %s".formatted(database.getKey(), each.node()),
                            each.text());
                }
            }
        }
        directories()
                .forEach((name, each) ->
                        each.setAsideSince(sinceMs)
                                .ifPresent(text -> places.put("directory " + name, text)));
        return places;
    }

    Map<String, SetSummary> databaseSummaries() {
        Map<String, String> addresses = new HashMap<>();
        node.state()
                .membership()
                .members()
                .forEach(each -> addresses.put(each.name(), each.addresses().getFirst()));
        Map<String, SetSummary> all = new TreeMap<>();
        databases()
                .forEach((name, each) ->
                        all.put(name, SetSummary.of(each.store().set(), addresses)));
        return all;
    }

    Map<String, MirrorSummary> directorySummaries() {
        Map<String, MirrorSummary> all = new TreeMap<>();
        directories().forEach((name, each) -> all.put(name, each.summary()));
        return all;
    }
}
