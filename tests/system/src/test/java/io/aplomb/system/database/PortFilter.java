package io.aplomb.system.database;

import io.aplomb.lab.machine.LabMachine;
import java.io.IOException;

/** Packet filter rules on one machine, which last until they are closed. */
public record PortFilter(LabMachine machine) implements AutoCloseable {
    /** Drops all traffic except that of a TCP port, so that the machine loses its cluster. */
    public static PortFilter allowOnly(LabMachine machine, int port) throws IOException {
        return install(
                machine, "tcp sport %1$d accept; tcp dport %1$d accept; drop".formatted(port));
    }

    /** Drops the traffic of a TCP port with some other machines. */
    public static PortFilter block(LabMachine machine, int port, Iterable<LabMachine> peers)
            throws IOException {
        StringBuilder rules = new StringBuilder();
        for (LabMachine peer : peers) {
            rules.append(
                    "ip saddr %1$s tcp dport %2$d drop; ip daddr %1$s tcp sport %2$d drop; "
                            .formatted(peer.address(), port));
        }
        return install(machine, rules + "accept");
    }

    private static PortFilter install(LabMachine machine, String rules) throws IOException {
        String table =
                """
                table inet fault {
                    chain received { type filter hook input priority 0; iif lo accept; %1$s; }
                    chain sent { type filter hook output priority 0; oif lo accept; %1$s; }
                }
                """;
        machine.runChecked("sh", "-c", "echo \"$0\" | nft -f -", table.formatted(rules));
        return new PortFilter(machine);
    }

    @Override
    public void close() throws IOException {
        machine.runChecked("nft", "delete table inet fault");
    }
}
