package io.aplomb.daemon;

import io.aplomb.cluster.agent.AgentLibrary;
import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.controller.AgentName;
import io.aplomb.cluster.pcs.AgentCatalog;
import io.aplomb.cluster.pcs.AgentMetadataReader;
import io.aplomb.cluster.pcs.AgentMetadataReader.BadMetadataException;
import io.aplomb.host.process.StateDirectory;
import java.util.List;

/** Agent catalog for the pcs commands, backed by the agents installed on this machine. */
public final class LocalAgents implements AgentCatalog {
    private final AgentLibrary library;

    public LocalAgents(AgentLibrary library) {
        this.library = library;
    }

    /** Returns the agents of the node with that state directory. */
    public static LocalAgents of(StateDirectory state) {
        return new LocalAgents(new AgentLibrary(AgentPaths.of("", state.path())));
    }

    @Override
    public Lookup lookup(String name) {
        AgentLibrary.Metadata found = library.metadata(agent(name));
        if (found.xml().isEmpty()) {
            return new Absent(found.reason());
        }
        try {
            return new Found(AgentMetadataReader.read(name, found.xml().get()));
        } catch (BadMetadataException bad) {
            return new Absent(String.valueOf(bad.getMessage()));
        }
    }

    /** Parses an agent name. Only OCF agents have a provider; a unit name may contain colons. */
    private static AgentName agent(String name) {
        String[] parts = name.split(":", 2);
        if (parts.length < 2) {
            return new AgentName("", null, name);
        }
        int colon = parts[1].indexOf(':');
        return parts[0].equals("ocf") && colon > 0
                ? new AgentName("ocf", parts[1].substring(0, colon), parts[1].substring(colon + 1))
                : new AgentName(parts[0], null, parts[1]);
    }

    @Override
    public List<String> names() {
        return library.names();
    }
}
