package io.aplomb.vip.node;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.Severity;
import io.aplomb.base.SourcePosition;
import io.aplomb.vip.model.Instance;
import io.aplomb.vip.model.Notifications;
import io.aplomb.vip.model.Script;
import io.aplomb.vip.model.SyncGroup;
import io.aplomb.vip.model.Track;
import io.aplomb.vip.model.TrackScript;
import io.aplomb.vip.model.VrrpConfig;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Startup check that the programs, users and interfaces of a configuration exist on this machine. As in keepalived, a {@code vrrp_script} that cannot run is dropped, because a missing program must not make every machine release the address. */
public final class MachineReview {

    private final VrrpConfig config;
    private final ScriptRules rules;
    private final List<Diagnostic> findings = new ArrayList<>();

    private MachineReview(VrrpConfig config) {
        this.config = config;
        this.rules =
                new ScriptRules(config.global().scriptUser(), config.global().scriptSecurity());
    }

    /** Result of the check. @param config the configuration without the dropped scripts @param findings the warnings */
    public record Reviewed(VrrpConfig config, List<Diagnostic> findings) {
        public Reviewed {
            findings = List.copyOf(findings);
        }
    }

    /** Checks a valid configuration against this machine's files, users and interfaces. */
    public static Reviewed of(VrrpConfig config) {
        MachineReview review = new MachineReview(config);
        VrrpConfig rest = config.withoutScripts(review.checks());
        review.notifications();
        config.instances().forEach(review::interfaces);
        return new Reviewed(rest, review.findings);
    }

    private Set<String> checks() {
        Set<String> useless = new HashSet<>();
        for (TrackScript check : config.scripts()) {
            rules.objection(check.script())
                    .ifPresent(
                            why -> {
                                useless.add(check.name());
                                warn(
                                        check.position(),
                                        "the script %s cannot run and is ignored: %s"
                                                .formatted(check.name(), why));
                            });
        }
        return useless;
    }

    private void notifications() {
        Stream.concat(
                        config.instances().stream().map(Instance::notifications),
                        config.syncGroups().stream().map(SyncGroup::notifications))
                .flatMap(MachineReview::scripts)
                .distinct()
                .forEach(
                        script ->
                                rules.objection(script)
                                        .ifPresent(
                                                why ->
                                                        warn(
                                                                script.position(),
                                                                "this script will not run: "
                                                                        + why)));
    }

    private static Stream<Script> scripts(Notifications told) {
        return Stream.of(
                        told.master(),
                        told.backup(),
                        told.fault(),
                        told.stop(),
                        told.deleted(),
                        told.any(),
                        told.masterSeesLowerPriority())
                .filter(Objects::nonNull);
    }

    private void interfaces(Instance instance) {
        String own = instance.interfaceName();
        if (own != null && isMissing(own)) {
            warn(
                    instance.position(),
                    ("%s: there is no interface %s; the instance is in the fault state"
 + " until it appears")
                            .formatted(instance.name(), own));
        }
        for (Track track : instance.tracking().interfaces()) {
            if (isMissing(track.name())) {
                warn(
                        track.position(),
                        "there is no interface %s; it counts as down until it appears"
                                .formatted(track.name()));
            }
        }
    }

    private static boolean isMissing(String name) {
        try {
            return NetworkInterface.getByName(name) == null;
        } catch (SocketException untold) {
            return false;
        }
    }

    private void warn(SourcePosition position, String text) {
        findings.add(new Diagnostic(Severity.WARNING, position, text, null));
    }
}
