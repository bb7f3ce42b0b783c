package io.aplomb.doctor.check;

import io.aplomb.doctor.check.Problem.Severity;
import io.aplomb.doctor.facts.ReceivedAdvert;
import io.aplomb.doctor.facts.RouterFile;
import io.aplomb.vip.model.Instance;
import io.aplomb.vip.model.VrrpConfig;
import io.aplomb.vip.node.VrrpAdvice;
import io.aplomb.vip.vrrp.advice.Advice;
import io.aplomb.vip.vrrp.advice.PeerPriorities;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that VRRP tracking weights actually move a virtual IP on failure. The other routers'
 * priorities come from their configurations, if given, and from their adverts.
 */
public final class WeightChecks {
    private WeightChecks() {}

    /** Returns the problems of all files, in file order. */
    public static List<DetectedProblem> of(
            List<RouterFile> files, List<ReceivedAdvert> adverts, boolean french) {
        List<DetectedProblem> found = new ArrayList<>();
        for (RouterFile file : files) {
            VrrpConfig config = file.config();
            if (config != null) {
                for (Advice advice : VrrpAdvice.analyze(config, peers(file, files, adverts))) {
                    if (matters(config, advice)) {
                        found.add(toProblem(file, config, advice, french));
                    }
                }
            }
        }
        return found;
    }

    /**
     * Returns whether to report the advice. One router of every pair has the lower priority, which
     * is an error only if it is configured as MASTER.
     */
    private static boolean matters(VrrpConfig config, Advice advice) {
        return advice.topic() != Advice.Topic.NEVER_PREFERRED
                || config.instance(advice.router())
                        .filter(each -> each.initialState() == Instance.State.MASTER)
                        .isPresent();
    }

    private static DetectedProblem toProblem(
            RouterFile file, VrrpConfig config, Advice advice, boolean french) {
        Severity severity =
                switch (advice.severity()) {
                    case ERROR -> Severity.ERROR;
                    case WARNING, ADVICE -> Severity.WARNING;
                    case NOTICE -> Severity.ADVICE;
                };
        Optional<Instance> instance = config.instance(advice.router());
        return DetectedProblem.withSeverity(
                Problem.WEIGHTS,
                severity,
                "place",
                instance.map(each -> each.position().toString()).orElse(file.file()),
                "router",
                advice.router(),
                "message",
                french ? advice.french() : advice.english());
    }

    /** Returns the peers' priority ranges by VRID. */
    private static Map<Integer, PeerPriorities> peers(
            RouterFile own, List<RouterFile> files, List<ReceivedAdvert> adverts) {
        Map<Integer, PeerPriorities> peers = new HashMap<>();
        for (ReceivedAdvert advert : adverts) {
            if (advert.trouble().isEmpty()) {
                add(peers, advert.virtualRouterId(), advert.priority());
            }
        }
        for (RouterFile other : files) {
            if (other != own && other.config() != null) {
                for (Instance instance : other.config().instances()) {
                    add(
                            peers,
                            instance.virtualRouterId(),
                            VrrpAdvice.healthyPriority(other.config(), instance));
                }
            }
        }
        return peers;
    }

    private static void add(Map<Integer, PeerPriorities> peers, int router, int priority) {
        if (priority > 0) {
            peers.merge(
                    router,
                    new PeerPriorities(priority, priority),
                    (a, b) ->
                            new PeerPriorities(
                                    Math.min(a.lowest(), b.lowest()),
                                    Math.max(a.highest(), b.highest())));
        }
    }
}
