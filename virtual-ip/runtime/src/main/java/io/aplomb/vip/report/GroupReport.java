package io.aplomb.vip.report;

import io.aplomb.vip.model.SyncGroup;
import io.aplomb.vip.vrrp.router.State;

/** A sync group at a moment. */
public record GroupReport(SyncGroup config, State state) {}
