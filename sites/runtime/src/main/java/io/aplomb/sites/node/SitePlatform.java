package io.aplomb.sites.node;

import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Operations;
import io.aplomb.sites.model.Pairing;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The platform that both sites run, which a module above the daemon supplies. The defaults are
 * those of sites that were linked by hand. Thread-safe.
 */
public interface SitePlatform {
    /** The value of a daemon without that module. */
    SitePlatform NONE = new SitePlatform() {};

    /**
     * The state of one site's platform. Immutable.
     *
     * @param version identifies the file and the releases that the site has; empty for none
     * @param unfinished whether a release or a restore has not ended, so that the applications may
     *     not match that version or their data
     * @param wanted the active site's version, as far as this site knows it; empty if it does not
     * @param changedMs when the active site last applied that version
     * @param failure why the standby site has not followed that change, or empty
     * @param obstacles why the site could not serve, even with that version
     */
    record Report(
            String version,
            boolean unfinished,
            String wanted,
            long changedMs,
            String failure,
            List<String> obstacles) {}

    /**
     * The result of the requests to the applications of a drill.
     *
     * @param results a sentence for each application
     */
    record Checks(boolean passed, List<String> results) {}

    /** Returns the state of this site's platform, if it has one. It does not block. */
    default Optional<Report> report() {
        return Optional.empty();
    }

    /**
     * Performs one round of the coordinator's work for the platform. It can take as long as a copy
     * of data.
     *
     * @param peer the other site's recent report
     */
    default void coordinate(Pairing site, SiteReport peer)
            throws IOException, InterruptedException {}

    /** Returns whether this node has copied the data that is copied only during a switchover. */
    default boolean hasCopied(long attempt) {
        return true;
    }

    /**
     * Notes that the other site may be changing the data. Each round of a standby site calls it.
     */
    default void standBy() throws IOException, InterruptedException {}

    /**
     * Removes the data that a site must not start with. Each round of that step calls it, and the
     * applications wait until it has succeeded.
     */
    default void prepareStart(Pairing site) throws IOException, InterruptedException {}

    /**
     * Prepares the data of a site that starts after a takeover which may have lost writes. Each
     * round of that step calls it.
     */
    default void prepareTakeover(long epoch) throws IOException, InterruptedException {}

    /**
     * Returns why a site that is starting does not serve yet, as sentences.
     *
     * @param stopped the resources that follow the ticket, are enabled, and do not run
     */
    default List<String> unserved(List<String> stopped) {
        return stopped.stream().map("the resource %s has not started"::formatted).toList();
    }

    /** Adds the handlers of the requests that the other site may send. */
    default void addPeerHandlers(Operations operations) {}

    /** Returns whether the other site may open a stream. */
    default boolean mayOpen(Call stream) {
        return false;
    }

    /**
     * Creates disabled resources that run the applications on the copies of a drill, and returns
     * their ids.
     *
     * @param servers the node of the drill's server for each replica set
     * @param outgoing the value of the option {@code drill-outgoing}
     */
    default List<String> addDrillResources(Map<String, String> servers, String outgoing)
            throws IOException, InterruptedException {
        return List.of();
    }

    /** Waits for a limited time until the applications of a drill are healthy. */
    default Checks checkDrill() throws IOException, InterruptedException {
        return new Checks(true, List.of());
    }

    /** Undoes {@link #addDrillResources}, if anything is left of it. */
    default void removeDrillResources() throws IOException {}
}
