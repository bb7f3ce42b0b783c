package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.vip.keepalived.LoadOptions;
import io.aplomb.vip.keepalived.compile.GlobalDraft.FifoDraft;
import io.aplomb.vip.model.GlobalDefinitions;
import io.aplomb.vip.model.GlobalDefinitions.LimitedScript;
import io.aplomb.vip.model.NotifyFifo;
import io.aplomb.vip.model.Script;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds the model of {@code global_defs}. */
final class GlobalAssembler {

    private final GlobalDraft draft;
    private final LoadOptions options;
    private final Diagnostics diagnostics;

    GlobalAssembler(GlobalDraft draft, LoadOptions options, Diagnostics diagnostics) {
        this.draft = draft;
        this.options = options;
        this.diagnostics = diagnostics;
    }

    /** Returns whether instances and sync groups send e-mail by default. */
    static boolean mailsOfVrrp(GlobalDraft global) {
        return orDefault(global.alertVrrp, orDefault(global.alert, false));
    }

    /** Returns whether virtual servers send e-mail by default. */
    static boolean mailsOfVirtualServers(GlobalDraft global) {
        return orDefault(global.alertChecker, orDefault(global.alert, false));
    }

    /**
     * Returns whether real servers send e-mail by default. Unlike the others, they do unless
     * configured otherwise (keepalived manual, "real_server").
     */
    static boolean mailsOfRealServers(GlobalDraft global) {
        return orDefault(global.alertChecker, orDefault(global.alert, true));
    }

    private static boolean orDefault(@Nullable Boolean value, boolean otherwise) {
        return value == null ? otherwise : value;
    }

    GlobalDefinitions assemble() {
        checkFifoNames();
        return new GlobalDefinitions(
                draft.routerId == null ? options.hostName() : draft.routerId,
                draft.instanceName,
                draft.scriptUser,
                draft.scriptSecurity,
                draft.startupDelayNs,
                draft.defaultInterface,
                new GlobalDefinitions.Scheduling(draft.realTimePriority, draft.maxAutoPriority),
                draft.vmacPrefix,
                draft.nftablesTable,
                draft.writeStatesOnReload,
                draft.dataUsesInstance,
                fifo(draft.notifyFifo, "notify_fifo"),
                fifo(draft.vrrpNotifyFifo, "vrrp_notify_fifo"),
                fifo(draft.lvsNotifyFifo, "lvs_notify_fifo"),
                limited(draft.startupScript, draft.startupTimeoutNs),
                limited(draft.shutdownScript, draft.shutdownTimeoutNs),
                mail(),
                new GlobalDefinitions.VirtualServerDefaults(
                        draft.lvsFlush, draft.lvsFlushOnStop, draft.notifyRealServersAtStart));
    }

    private GlobalDefinitions.Mail mail() {
        boolean wanted = mailsOfVrrp(draft) || mailsOfVirtualServers(draft);
        if (wanted && draft.mailPosition != null && draft.smtpHost == null) {
            diagnostics.warning(
                    draft.mailPosition,
                    0,
                    "no e-mail can be sent without a server",
                    "write smtp_server ADDRESS [PORT] in global_defs");
        }
        return new GlobalDefinitions.Mail(
                draft.mailRecipients,
                draft.mailFrom,
                draft.smtpHost,
                draft.smtpPort,
                draft.heloName,
                draft.smtpConnectTimeoutNs,
                draft.alertFaults,
                draft.mailPosition);
    }

    private @Nullable LimitedScript limited(@Nullable Script script, long timeoutNs) {
        Script owned = Scripts.withDefaultUser(script, draft.scriptUser);
        return owned == null ? null : new LimitedScript(owned, timeoutNs);
    }

    private @Nullable NotifyFifo fifo(FifoDraft fifo, String keyword) {
        SourcePosition position = fifo.position;
        if (fifo.path == null || position == null) {
            Script reader = fifo.reader;
            if (reader != null) {
                diagnostics.warning(
                        reader.position(),
                        0,
                        "%s_script is ignored without %s".formatted(keyword, keyword),
                        "write %s PATH".formatted(keyword));
            }
            return null;
        }
        return new NotifyFifo(
                fifo.path,
                fifo.owner,
                Scripts.withDefaultUser(fifo.reader, draft.scriptUser),
                position);
    }

    private void checkFifoNames() {
        Set<String> seen = new HashSet<>();
        for (FifoDraft fifo :
                List.of(draft.notifyFifo, draft.vrrpNotifyFifo, draft.lvsNotifyFifo)) {
            if (fifo.path != null && fifo.position != null && !seen.add(fifo.path)) {
                diagnostics.warning(
                        fifo.position,
                        0,
                        "two FIFOs have the same path '%s'; this one is ignored"
                                .formatted(fifo.path));
                fifo.path = null;
                fifo.reader = null;
            }
        }
    }
}
