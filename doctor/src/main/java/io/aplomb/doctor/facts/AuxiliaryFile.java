package io.aplomb.doctor.facts;

import io.aplomb.base.Diagnostic;
import io.aplomb.monitoring.model.MonitorConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A file that configures neither a load balancer, nor a virtual router, nor the cluster. */
public sealed interface AuxiliaryFile {

    /**
     * A parsed mon.cf.
     *
     * @param config null if it is invalid
     */
    record Monitoring(@Nullable MonitorConfig config, List<Diagnostic> diagnostics)
            implements AuxiliaryFile {
        public Monitoring {
            diagnostics = List.copyOf(diagnostics);
        }
    }

    /**
     * A file that a {@link FileCheck} has read.
     *
     * @param singlePoints the single points of failure that it describes, each with its remedy
     */
    record Checked(String name, List<Diagnostic> diagnostics, List<String> singlePoints)
            implements AuxiliaryFile {
        public Checked {
            diagnostics = List.copyOf(diagnostics);
            singlePoints = List.copyOf(singlePoints);
        }
    }

    /** A file in the format of hosts(5). */
    record Hosts(String name, String text) implements AuxiliaryFile {}

    /** The context descriptor of a privileged Tomcat application, such as the Manager. */
    record ManagerContext(String name, String text) implements AuxiliaryFile {}

    /**
     * A file that is not read, because its name has the wrong extension.
     *
     * @param expected the file name that the program reads
     */
    record Misnamed(String name, String expected) implements AuxiliaryFile {}
}
