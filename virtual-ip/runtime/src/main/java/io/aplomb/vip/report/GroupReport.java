package io.aplomb.vip.report;

import io.aplomb.vip.model.SyncGroup;
import io.aplomb.vip.vrrp.router.State;

/** Snapshot of a sync group. */
public record GroupReport(SyncGroup config, State state) {}
