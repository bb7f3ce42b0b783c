package io.aplomb.lab;

import io.aplomb.base.net.IpAddress;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.net.BridgeNetworks;
import io.aplomb.lab.topology.MachinePlan;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The network that connects the machines of a lab. */
sealed interface LabNetwork extends Closeable permits LabNetwork.Bridges, LoopbackLabNetwork {

    /**
     * Creates a powered-off machine.
     *
     * @param disk the directory that holds its files
     * @param addresses one per network, with prefix length; an empty string if it is not on that
     *     network
     */
    LabMachine machine(
            MachinePlan plan, int number, Path disk, List<Path> layers, List<String> addresses)
            throws IOException;

    /**
     * An injected fault.
     *
     * @param text a description for the user
     * @param active whether the fault is still active
     */
    record Fault(String text, BooleanSupplier active) {}

    /** Blocks all traffic to and from a machine. */
    Fault isolate(LabMachine machine) throws IOException;

    /** Removes all injected faults. */
    void heal() throws IOException;

    /**
     * Returns the individually controllable links.
     *
     * @throws IOException with the reason, if this wiring has none
     */
    BridgeNetworks cables() throws IOException;

    /** Returns the names of the machines that currently hold an address. */
    List<String> holders(IpAddress address, List<LabMachine> machines) throws IOException;

    /** One bridge for each network of the topology. */
    record Bridges(BridgeNetworks cables) implements LabNetwork {
        @Override
        public LabMachine machine(
                MachinePlan plan,
                int number,
                Path disk,
                List<Path> layers,
                List<String> addresses) {
            return new LabMachine(plan.name(), number, disk, layers, cables, addresses);
        }

        @Override
        public Fault isolate(LabMachine machine) throws IOException {
            for (int network : machine.networks()) {
                cables.unplug(network, machine.number());
            }
            return new Fault(machine.name() + " is cut off: its cables are out", () -> true);
        }

        @Override
        public void heal() throws IOException {
            cables.heal();
        }

        @Override
        public List<String> holders(IpAddress address, List<LabMachine> machines)
                throws IOException {
            List<String> holders = new ArrayList<>();
            for (LabMachine machine : machines) {
                if (machine.holds(address.toString())) {
                    holders.add(machine.name());
                }
            }
            return holders;
        }

        @Override
        public void close() throws IOException {
            cables.close();
        }
    }
}
