package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.HealthCheck;

/** Handlers for health checks that run an external program (manual 4.2 "option external-check"). */
final class ProgramCheckDirectives {

    private ProgramCheckDirectives() {}

    static void register(Registry<ProxyDraft> registry) {
        registry.onInvertible(
                "option external-check",
                (line, proxy) -> {
                    line.end();
                    CheckDraft check = proxy.backend.check;
                    check.kind =
                            line.isModified() ? HealthCheck.Kind.CONNECT : HealthCheck.Kind.PROGRAM;
                    check.protocolSteps = null;
                });
        registry.on(
                "external-check command",
                (line, proxy) ->
                        proxy.backend.check.command =
                                GlobalDirectives.soleArgument(line, "a program"));
        registry.on(
                "external-check path",
                (line, proxy) ->
                        proxy.backend.check.commandPath =
                                GlobalDirectives.soleArgument(
                                        line, "directories such as /usr/bin:/bin"));
    }

    /** Checks that external checks are allowed and that a command is set. */
    static void check(ProxyDraft proxy, GlobalDraft global, Findings findings) {
        if (proxy.backend.check.kind != HealthCheck.Kind.PROGRAM) {
            return;
        }
        if (!global.externalCheck) {
            findings.error(
                    Findings.nameOf(proxy.section),
                    "'%s' is checked by a program, which 'global' does not allow"
                            .formatted(proxy.section.label()),
                    "add to global: external-check");
        }
        if (proxy.backend.check.command == null) {
            findings.error(
                    Findings.nameOf(proxy.section),
                    "'%s' is checked by a program, but no command is set"
                            .formatted(proxy.section.label()),
                    "add: external-check command PROGRAM");
        }
    }
}
