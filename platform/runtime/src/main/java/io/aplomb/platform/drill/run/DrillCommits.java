package io.aplomb.platform.drill.run;

import io.aplomb.platform.drill.WriteLedger;
import io.aplomb.platform.node.MachineClient;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** The numbers that the nodes commit to the cluster's replicated state. */
record DrillCommits(WriteLedger ledger) implements DrillData {
    private static final long INTERVAL_MS = 1_000;

    @Override
    public String kind() {
        return "cluster";
    }

    @Override
    public long intervalMs() {
        return INTERVAL_MS;
    }

    @Override
    public boolean isSelfFencing() {
        return true;
    }

    @Override
    public List<String> machines(DrillSite site) {
        return site.platform().nodes();
    }

    @Override
    public Writer open(DrillSite site, String machine) {
        MachineClient client = site.machine(machine);
        return number -> {
            client.commitDrillNumber(number);
            return true;
        };
    }

    @Override
    public Set<Integer> read(DrillSite site) throws IOException {
        return site.cluster().local().drillNumbers();
    }

    @Override
    public void create(DrillSite site) throws IOException {
        remove(site);
    }

    @Override
    public void remove(DrillSite site) throws IOException {
        site.cluster().local().removeDrillNumbers();
    }
}
