package io.aplomb.doctor.gather;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.ShellTokenizer;
import io.aplomb.base.SourcePosition;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.pcs.AgentCatalog;
import io.aplomb.cluster.pcs.ClusterRequest;
import io.aplomb.cluster.pcs.Pcs;
import io.aplomb.cluster.pcs.PcsRequest;
import io.aplomb.cluster.pcs.PcsResult;
import io.aplomb.cluster.pcs.RuntimeRequest;
import io.aplomb.doctor.facts.ClusterFile;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the cluster configuration that a script of pcs commands would produce, without side
 * effects. Agents that are not installed are accepted as named.
 */
final class PcsScript {
    private static final String ERROR = "Error: ";
    private static final String ERROR_SUMMARY = "Error: Errors have occurred";
    private static final String FORCE = "--force";
    private static final String DEPRECATION = "Deprecation Warning: ";

    private final String file;
    private final OffsetDateTime now;
    private final List<Diagnostic> diagnostics = new ArrayList<>();
    private final List<String> nodes = new ArrayList<>();
    private Element cib = empty();

    private PcsScript(String file, OffsetDateTime now) {
        this.file = file;
        this.now = now;
    }

    static ClusterFile read(String file, String text, OffsetDateTime now) {
        PcsScript script = new PcsScript(file, now);
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            script.line(i + 1, lines.get(i).strip());
        }
        return new ClusterFile(file, script.nodes, script.cib, script.diagnostics);
    }

    private void line(int number, String line) {
        List<String> arguments = new ArrayList<>(ShellTokenizer.of(line));
        boolean isCommand =
                arguments.size() > 1 && List.of("pcs", "aplomb").contains(arguments.removeFirst());
        if (!isCommand) {
            return;
        }
        switch (runForcingIfNeeded(arguments)) {
            case PcsResult.Changed changed -> {
                cib = changed.cib();
                addDiagnostics(number, changed.warnings());
            }
            case PcsResult.Printed printed -> addDiagnostics(number, printed.warnings());
            case PcsResult.Refused refused -> addDiagnostics(number, refused.errors());
            case PcsResult.Delegated delegated -> {
                addDiagnostics(number, delegated.warnings());
                apply(delegated.request());
            }
        }
    }

    private PcsResult runForcingIfNeeded(List<String> arguments) {
        PcsResult answer = run(arguments);
        if (answer instanceof PcsResult.Refused refused
                && refused.errors().stream().anyMatch(line -> line.contains(FORCE))) {
            List<String> forced = new ArrayList<>(arguments);
            forced.add(FORCE);
            return run(forced);
        }
        return answer;
    }

    private PcsResult run(List<String> arguments) {
        return Pcs.run(new PcsRequest(cib, arguments, true, now, AgentCatalog.none()));
    }

    private void apply(RuntimeRequest request) {
        switch (request) {
            case RuntimeRequest.OfCluster(ClusterRequest.Setup setup) ->
                    setup.hosts().forEach(host -> join(host.name()));
            case RuntimeRequest.ChangeAndWait change -> cib = change.cib();
            default -> {
                // Other requests affect only the running cluster, not its configuration.
            }
        }
    }

    private void join(String node) {
        nodes.add(node);
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("id", Integer.toString(nodes.size()));
        attributes.put("uname", node);
        cib =
                cib.withChanged(
                        child -> child.is("configuration"),
                        Element.of("configuration", Map.of()),
                        configuration ->
                                configuration.withChanged(
                                        child -> child.is("nodes"),
                                        Element.of("nodes", Map.of()),
                                        all -> all.withChild(Element.of("node", attributes))));
    }

    private void addDiagnostics(int number, List<String> lines) {
        SourcePosition position = new SourcePosition(file, number, 0);
        for (String line : lines) {
            if (line.startsWith(ERROR) && !line.startsWith(ERROR_SUMMARY)) {
                diagnostics.add(Diagnostic.error(position, line.substring(ERROR.length())));
            } else if (line.startsWith(DEPRECATION)) {
                diagnostics.add(Diagnostic.warning(position, line.substring(DEPRECATION.length())));
            }
        }
    }

    private static Element empty() {
        Element configuration = Element.of("configuration", Map.of());
        for (String part : List.of("crm_config", "nodes", "resources", "constraints")) {
            configuration = configuration.withChild(Element.of(part, Map.of()));
        }
        Map<String, String> version = new LinkedHashMap<>();
        version.put("validate-with", "pacemaker-3.9");
        version.put("epoch", "1");
        version.put("num_updates", "0");
        version.put("admin_epoch", "0");
        return Element.of("cib", version)
                .withChild(configuration)
                .withChild(Element.of("status", Map.of()));
    }
}
