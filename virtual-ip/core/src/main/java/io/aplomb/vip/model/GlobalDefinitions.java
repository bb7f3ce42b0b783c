package io.aplomb.vip.model;

import io.aplomb.base.SourcePosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@code global_defs} block and the few global keywords outside it. Settings that instances
 * inherit are stored in the instances.
 *
 * @param routerId {@code router_id} or the legacy {@code lvs_id}; the host name by default
 * @param instanceName {@code instance}: distinguishes several daemons on one machine and is part of
 *     the PID and data file names
 * @param scriptUser default user for scripts; if null, {@code keepalived_script} if that user
 *     exists, otherwise the daemon's user
 * @param scriptSecurity {@code enable_script_security}: do not run scripts as root if other users
 *     can modify them
 * @param startupDelayNs {@code vrrp_startup_delay}: delay before instances start
 * @param defaultInterface interface for addresses if neither they nor their instance name one
 * @param scheduling scheduling of the protocol thread
 * @param vmacPrefix name prefix of generated interfaces; {@code vrrp} by default
 * @param nftablesTable name of the table for {@code no_accept}; {@code aplomb} by default
 * @param writeStatesOnReload {@code fifo_write_vrrp_states_on_reload}
 * @param dataUsesInstance {@code data_use_instance}: include the instance name in the names of the
 *     files written on SIGUSR1
 */
public record GlobalDefinitions(
        String routerId,
        @Nullable String instanceName,
        @Nullable ScriptUser scriptUser,
        boolean scriptSecurity,
        long startupDelayNs,
        String defaultInterface,
        Scheduling scheduling,
        String vmacPrefix,
        String nftablesTable,
        boolean writeStatesOnReload,
        boolean dataUsesInstance,
        @Nullable NotifyFifo notifyFifo,
        @Nullable NotifyFifo vrrpNotifyFifo,
        @Nullable NotifyFifo lvsNotifyFifo,
        @Nullable LimitedScript startupScript,
        @Nullable LimitedScript shutdownScript,
        Mail mail,
        VirtualServerDefaults virtualServers) {

    /**
     * Script that the daemon waits for.
     *
     * @param timeoutNs time after which it is terminated
     */
    public record LimitedScript(Script script, long timeoutNs) {}

    /**
     * Scheduling of the protocol thread.
     *
     * @param realTimePriority {@code vrrp_rt_priority}, 1 to 99, or 0 to let the daemon choose
     * @param maxAutoPriority {@code max_auto_priority}: the highest real-time priority to which the
     *     daemon may raise itself when it runs late, 1 to 99, or 0 for never
     */
    public record Scheduling(int realTimePriority, int maxAutoPriority) {}

    /**
     * E-mail settings. Each instance specifies whether it sends e-mail.
     *
     * @param recipients {@code notification_email}
     * @param from null for {@code keepalived@HOST}
     * @param serverHost name or address of the SMTP server, or null to disable e-mail
     * @param heloName null for the host name
     * @param alertFaults whether entering the fault state sends an e-mail (false for {@code
     *     no_email_faults})
     */
    public record Mail(
            List<String> recipients,
            @Nullable String from,
            @Nullable String serverHost,
            int serverPort,
            @Nullable String heloName,
            long connectTimeoutNs,
            boolean alertFaults,
            @Nullable SourcePosition position) {

        public Mail {
            recipients = List.copyOf(recipients);
        }
    }

    /**
     * Settings for all virtual servers.
     *
     * @param flushAtStart {@code lvs_flush}: clear existing entries from the kernel's tables
     * @param flushOnStop {@code lvs_flush_on_stop}
     * @param notifyAtStart {@code rs_init_notifies}: run the notify scripts of real servers at
     *     startup
     */
    public record VirtualServerDefaults(
            boolean flushAtStart, boolean flushOnStop, boolean notifyAtStart) {}
}
