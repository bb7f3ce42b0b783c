package io.aplomb.platform.operations;

import io.aplomb.cluster.alert.AlertRecord;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.notify.AlertScreen;
import io.aplomb.platform.alarm.ClusterEvents;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.node.PlatformService;

/** The application of {@link ClusterEvents} to a cluster that has a platform. Thread-safe. */
public final class PlatformScreen implements AlertScreen {
    @Override
    public boolean omits(ClusterState state, AlertRecord alert) {
        return PlatformService.isApplied(state)
                && new ClusterEvents(
                                MaintenanceService.machine(state),
                                MaintenanceService.isAdvancing(state),
                                id -> hasAlarms(state, id))
                        .omits(alert);
    }

    private static boolean hasAlarms(ClusterState state, String id) {
        return AlarmService.hasAllAlarms(state)
                && (Instance.all(state.cib()).stream()
                                .anyMatch(each -> each.id().equals(id) && !each.isFileServer())
                        || Background.all(state.cib()).stream()
                                .anyMatch(each -> each.id().equals(id)));
    }
}
