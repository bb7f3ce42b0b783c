package io.aplomb.cluster.cli.command;

import io.aplomb.cluster.cli.ToolCall;

/** The command {@code aplomb cluster unit}, which prints a systemd unit for the daemon. */
final class UnitFile {
    private UnitFile() {}

    static int print(ToolCall call) {
        call.print(
                """
                # aplomb cluster unit > /etc/systemd/system/aplomb-cluster.service
                [Unit]
                Description=Aplomb, the cluster's daemon
                Documentation=man:aplomb
                Wants=network-online.target
                After=network-online.target time-sync.target syslog.service

                [Service]
                Type=notify
                NotifyAccess=main
                ExecStart=%s daemon
                Restart=on-failure
                RestartSec=100ms
                # "systemctl restart" keeps the node in the cluster, "systemctl stop" makes it leave
                RestartKillSignal=SIGUSR1
                # the resources and the lease watchdog outlive the daemon
                KillMode=process
                TimeoutStopSec=180
                TasksMax=infinity
                LimitMEMLOCK=infinity
                OOMScoreAdjust=-1000

                [Install]
                WantedBy=multi-user.target
                """
                        .formatted(System.getProperty("aplomb.program", "aplomb")));
        return 0;
    }
}
