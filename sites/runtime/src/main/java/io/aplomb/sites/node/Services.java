package io.aplomb.sites.node;

import io.aplomb.api.verdict.PlatformVerdict;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.databases.node.MemberClient;
import io.aplomb.host.rpc.Transport;
import io.aplomb.storage.mirror.node.MirrorClient;
import io.aplomb.storage.mirror.node.SiteMirror;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The parts of the daemon that a site uses. Thread-safe.
 *
 * @param state the state directory
 * @param transport the channel to the machines of this cluster
 */
public record Services(
        Path state,
        Transport transport,
        LocalServers databases,
        ConfigurationFiles files,
        Verdicts verdicts,
        SitePlatform platform) {

    /** The database servers of this machine. */
    public interface LocalServers {

        /** Kills the server of a replica set if it accepts writes. */
        void killIfWritable(String set) throws IOException, InterruptedException;
    }

    /** The cluster's configuration files. */
    public interface ConfigurationFiles {

        /**
         * Rolls a text out to all machines that have the file, and waits for the result.
         *
         * @throws IOException if it is refused or reverted
         */
        void replace(String name, String text, String author) throws IOException;
    }

    /** The source of the verdict that {@code aplomb status} shows. */
    public interface Verdicts {

        /** Returns the verdict on this site. It blocks while it asks the machines. */
        PlatformVerdict current() throws IOException;
    }

    /** Returns the client of the database servers. */
    public MemberClient servers() {
        return new MemberClient(transport);
    }

    /** Returns this site's end of a mirror. */
    public SiteMirror mirror(ClusterNode node, String name) {
        return new SiteMirror(node, new MirrorClient(transport), name);
    }
}
