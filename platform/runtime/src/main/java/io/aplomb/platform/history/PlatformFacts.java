package io.aplomb.platform.history;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.databases.node.SetStore;
import io.aplomb.platform.alarm.Alarm;
import io.aplomb.platform.node.PlatformService;
import io.aplomb.platform.operations.AlarmService;
import io.aplomb.platform.operations.MaintenanceService;
import io.aplomb.platform.plan.FailedReleases;
import io.aplomb.platform.plan.History;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.usage.Mark;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;

/** The facts of a cluster's state whose beginnings are marked in the history. */
final class PlatformFacts {
    private PlatformFacts() {}

    static Set<Mark> of(ClusterNode node, ClusterState state) throws IOException {
        Set<Mark> facts = new LinkedHashSet<>();
        for (History.Release it : PlatformService.history(state).releases()) {
            facts.add(
                    new Mark(
                            it.timeMs(),
                            Mark.Kind.RELEASE,
                            it.application(),
                            Integer.toString(it.number())));
        }
        for (FailedReleases.Failure it :
                PlatformService.read(state, RunValue.FAILED_RELEASES).all()) {
            facts.add(
                    new Mark(it.timeMs(), Mark.Kind.FAILED_RELEASE, it.application(), it.reason()));
        }
        for (Member member : state.membership().members()) {
            Mark.Kind kind =
                    state.isUp(member.name()) ? Mark.Kind.MACHINE_BACK : Mark.Kind.MACHINE_LOST;
            facts.add(new Mark(0, kind, member.name(), ""));
        }
        for (String set : SetStore.names(state)) {
            facts.add(new Mark(0, Mark.Kind.PRIMARY, set, new SetStore(node, set).set().primary()));
        }
        MaintenanceService.leaving(state)
                .ifPresent(machine -> facts.add(new Mark(0, Mark.Kind.MAINTENANCE, machine, "")));
        for (Alarm it : AlarmService.read(state).alarms()) {
            facts.add(new Mark(it.raisedMs(), Mark.Kind.ALARM, it.subject(), it.text()));
        }
        return facts;
    }
}
