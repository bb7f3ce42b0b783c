package io.aplomb.platform.drill.run;

import io.aplomb.platform.drill.WriteLedger;
import io.aplomb.platform.model.SharedFiles;
import io.aplomb.platform.node.MachineClient;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The files in the shared directory to which the application machines append, one for each.
 *
 * @param writers the application machines of all sites
 */
record DrillFiles(List<String> writers, WriteLedger ledger) implements DrillData {
    private static final long INTERVAL_MS = 200;

    /** With the brackets, a line that a power cut has torn is not taken for another number. */
    private static final Pattern NUMBER = Pattern.compile("\\[(\\d{1,9})]");

    @Override
    public String kind() {
        return "directory";
    }

    @Override
    public long intervalMs() {
        return INTERVAL_MS;
    }

    /**
     * Returns false. A site that boots mounts its volume before it protects it, but runs no
     * application then.
     */
    @Override
    public boolean isSelfFencing() {
        return false;
    }

    @Override
    public List<String> machines(DrillSite site) {
        return site.platform().applicationMachines();
    }

    private static SharedFiles files(DrillSite site) {
        return site.platform().files().orElseThrow();
    }

    @Override
    public Writer open(DrillSite site, String machine) {
        MachineClient client = site.machine(machine);
        return number -> {
            client.appendDrillLog(files(site), machine, "[" + number + "]");
            return true;
        };
    }

    @Override
    public Set<Integer> read(DrillSite site) throws IOException {
        MachineClient client = site.machine(machines(site).getFirst());
        Set<Integer> numbers = new HashSet<>();
        for (String writer : writers) {
            NUMBER.matcher(client.readDrillLog(files(site), writer))
                    .results()
                    .forEach(found -> numbers.add(Integer.valueOf(found.group(1))));
        }
        return numbers;
    }

    @Override
    public void create(DrillSite site) throws IOException {
        remove(site);
    }

    /**
     * Clears the files that the drill has written. With a second site the files stay, empty:
     * deleting a directory's only files would hold its mirror.
     */
    @Override
    public void remove(DrillSite site) throws IOException {
        MachineClient client = site.machine(machines(site).getFirst());
        for (String writer : writers) {
            client.clearDrillLog(files(site), writer, site.platform().link().isEmpty());
        }
    }
}
