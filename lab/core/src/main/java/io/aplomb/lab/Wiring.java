package io.aplomb.lab;

import io.aplomb.base.net.IpAddress;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.net.Cables;
import io.aplomb.lab.topology.MachinePlan;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** What connects the machines of a lab. */
sealed interface Wiring extends Closeable permits Wiring.Bridges, LoopbackWiring {

    /**
     * A machine that is off.
     *
     * @param disk with its files
     * @param addresses with prefix lengths, one for each network, empty for none
     */
    LabMachine machine(
            MachinePlan plan, int number, Path disk, List<Path> layers, List<String> addresses)
            throws IOException;

    /**
     * Something that was done to a machine.
     *
     * @param text for people
     * @param lasts whether it is still so
     */
    record Trouble(String text, BooleanSupplier lasts) {}

    /** Has nothing of a machine arrive anywhere, and nothing arrive there. */
    Trouble isolate(LabMachine machine) throws IOException;

    /** Undoes all that was done. */
    void heal() throws IOException;

    /**
     * What can be pulled, cut and slowed one by one.
     *
     * @throws IOException with the reason, where there is nothing of the kind
     */
    Cables cables() throws IOException;

    /** The names of the machines that have an address now. */
    List<String> holders(IpAddress address, List<LabMachine> machines) throws IOException;

    /** A network for each of the topology's. */
    record Bridges(Cables cables) implements Wiring {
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
        public Trouble isolate(LabMachine machine) throws IOException {
            for (int network : machine.networks()) {
                cables.unplug(network, machine.number());
            }
            return new Trouble(machine.name() + " is cut off: its cables are out", () -> true);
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
