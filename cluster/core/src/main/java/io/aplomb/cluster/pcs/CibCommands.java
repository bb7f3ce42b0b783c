package io.aplomb.cluster.pcs;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.Severity;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.cib.CibUpgrade;
import io.aplomb.cluster.cib.CibWriter;
import io.aplomb.cluster.model.Element;
import java.util.Map;
import java.util.Optional;

/** Implements the {@code pcs cluster} commands that operate on the CIB itself. */
final class CibCommands {

    private static final String SCOPE = "scope";

    private CibCommands() {}

    /** {@code cib [FILE] [scope=SCOPE | --config]}. */
    static PcsResult cib(Invocation call) {
        call.options().only("--config", "-f");
        call.expectArgs(0, 2);
        String file = "";
        String scope = call.options().has("--config") ? "configuration" : "";
        for (String arg : call.args()) {
            int equals = arg.indexOf('=');
            if (equals < 0) {
                file = arg;
            } else if (arg.startsWith(SCOPE + "=") && !call.options().has("--config")) {
                scope = scope(arg.substring(equals + 1));
            } else {
                throw InvalidCommand.usage();
            }
        }
        Element root = call.cib().root();
        Optional<Element> part = scope.isEmpty() ? Optional.of(root) : CibPush.part(root, scope);
        if (part.isEmpty()) {
            throw InvalidCommand.because(
                    "unable to get cib, scope '%s' not present in cib".formatted(scope));
        }
        String text = CibWriter.write(part.get());
        return file.isEmpty()
                ? call.printed(text)
                : ClusterCommands.delegate(new ClusterRequest.WriteFile(file, text), call);
    }

    private static String scope(String scope) {
        if (!CibPush.SCOPES.contains(scope)) {
            throw InvalidCommand.because("invalid CIB scope '" + scope + "'");
        }
        return scope;
    }

    /** {@code cib-push FILE [diff-against=FILE | scope=SCOPE | --config] [--wait[=n]]}. */
    static PcsResult push(Invocation call) {
        call.options().only("--wait", "--config", "-f");
        call.expectArgs(0, 2);
        boolean config = call.options().has("--config");
        String file = "";
        String scope = config ? "configuration" : "";
        String original = "";
        for (String arg : call.args()) {
            int equals = arg.indexOf('=');
            String value = arg.substring(equals + 1);
            if (equals < 0) {
                file = arg;
            } else if (arg.startsWith(SCOPE + "=")) {
                if (config) {
                    throw InvalidCommand.because("Cannot use both scope and --config");
                }
                scope = scope(value);
            } else if (arg.startsWith("diff-against=")) {
                original = value;
            } else {
                throw InvalidCommand.usage();
            }
        }
        if (!original.isEmpty() && !scope.isEmpty()) {
            throw InvalidCommand.because("Cannot use both scope and diff-against");
        }
        if (file.isEmpty()) {
            throw InvalidCommand.usage();
        }
        return ClusterCommands.delegate(
                new ClusterRequest.PushCib(file, scope, original, ClusterCommands.wait(call)),
                call);
    }

    static PcsResult upgrade(Invocation call) {
        call.options().only("-f");
        call.expectArgs(0, 0);
        Element upgraded = CibUpgrade.toCurrent(call.cib().root());
        call.reports().note("Cluster CIB has been upgraded to latest version");
        return upgraded.equals(call.request().cib())
                ? call.printed("")
                : new PcsResult.Changed(upgraded, "", call.reports().lines());
    }

    /** {@code verify [--full]}: validates the CIB. */
    static PcsResult verify(Invocation call) {
        call.options().only("-f", "--full");
        call.expectArgs(0, 0);
        Diagnostics diagnostics = new Diagnostics();
        String text = CibWriter.write(call.cib().root());
        CibReader.readAsWritten(text, "cib", diagnostics);
        if (diagnostics.count(Severity.ERROR) > 0) {
            StringBuilder lines = new StringBuilder("invalid cib:");
            diagnostics.all().forEach(found -> lines.append('\n').append(found.message()));
            throw InvalidCommand.because(lines.toString());
        }
        SafetyWarnings.warn(Map.of("stonith-enabled", "").keySet(), call);
        return call.printed("");
    }
}
