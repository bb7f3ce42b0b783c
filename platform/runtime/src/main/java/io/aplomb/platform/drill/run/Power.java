package io.aplomb.platform.drill.run;

import io.aplomb.platform.apply.Cluster;
import java.io.IOException;

/** The control that a lab has over its machines. */
interface Power {
    /** Returns the cluster as a machine that is on sees it. */
    Cluster cluster(String machine);

    /** Cuts a machine's power. */
    void off(String machine) throws IOException;

    /** Boots a machine. */
    void on(String machine) throws IOException;
}
