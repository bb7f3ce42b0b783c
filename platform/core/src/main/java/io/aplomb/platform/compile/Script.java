package io.aplomb.platform.compile;

import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.pcs.AgentCatalog;
import io.aplomb.cluster.pcs.Pcs;
import io.aplomb.cluster.pcs.PcsRequest;
import io.aplomb.cluster.pcs.PcsResult;
import io.aplomb.platform.model.SharedFiles;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A series of pcs commands that makes one {@link Definition}. */
record Script(String id, List<List<String>> commands) {
    /** The commands contain no dates. */
    private static final OffsetDateTime ANY_TIME = Instant.EPOCH.atOffset(ZoneOffset.UTC);

    /** Splits a command whose arguments have no spaces. */
    static List<String> split(String line) {
        return List.of(line.split(" ", -1));
    }

    /**
     * Runs the commands on a configuration that has only the resources that they may refer to. The
     * result does not depend on the agents that are installed.
     */
    Definition compile() {
        Element cib = emptyCib();
        List<List<String>> all = new ArrayList<>();
        all.add(split("resource create %s aplomb:Volume clone".formatted(SharedFiles.VOLUME)));
        if (!id.equals(Resources.ADDRESS)) {
            all.add(split("resource create %s aplomb:IPaddr2".formatted(Resources.ADDRESS)));
        }
        all.addAll(commands);
        for (List<String> command : all) {
            cib = run(cib, command);
        }
        return Definition.find(cib, id).orElseThrow();
    }

    private static Element emptyCib() {
        List<Element> sections =
                Stream.of("crm_config", "nodes", "resources", "constraints")
                        .map(name -> Element.of(name, Map.of()))
                        .toList();
        return Element.of("cib", Map.of("validate-with", "pacemaker-3.9"))
                .withChild(Element.of("configuration", Map.of()).withChildren(sections))
                .withChild(Element.of("status", Map.of()));
    }

    private static Element run(Element cib, List<String> command) {
        List<String> arguments = new ArrayList<>(command);
        if (command.getFirst().equals("resource")) {
            arguments.add("--force");
        }
        PcsResult result =
                Pcs.run(new PcsRequest(cib, arguments, false, ANY_TIME, AgentCatalog.none()));
        if (result instanceof PcsResult.Changed changed) {
            return changed.cib();
        }
        throw new IllegalStateException("pcs %s: %s".formatted(command, result));
    }
}
