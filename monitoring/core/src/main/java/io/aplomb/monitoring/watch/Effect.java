package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.Service;
import io.aplomb.monitoring.model.Service.Invocation;
import io.aplomb.monitoring.model.ServiceName;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What is to be done, in the order given. */
public sealed interface Effect {

    /**
     * Run a monitor, and say what came of it.
     *
     * @param hosts further words for it
     * @param environment beside that of the process
     */
    record Ask(
            Service service,
            Invocation monitor,
            List<String> hosts,
            Map<String, String> environment)
            implements Effect {
        /** Keeps copies. */
        public Ask {
            hosts = List.copyOf(hosts);
            environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
        }
    }

    /**
     * Run an alert.
     *
     * @param kind what Mon calls {@code MON_ALERTTYPE}
     * @param flag that tells the kind in the words; empty for none
     * @param hosts of the group
     * @param atMs since 1970
     * @param input for the program to read; its first line is the summary
     */
    record Tell(
            ServiceName service,
            String kind,
            String flag,
            Invocation alert,
            List<String> hosts,
            long atMs,
            Map<String, String> environment,
            String input)
            implements Effect {
        /** Keeps copies. */
        public Tell {
            hosts = List.copyOf(hosts);
            environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
        }
    }

    /** From now on the service is there, or is not. */
    record Measured(ServiceName service, Presence presence, String summary) implements Effect {}

    /**
     * A service fails, once more perhaps.
     *
     * @param text group, service, second and summary, as Mon writes them
     */
    record Failed(String text) implements Effect {}

    /** A failure is over. */
    record Recovered(ServiceName service, long firstFailureMs, long intervalMs, String summary)
            implements Effect {}

    /** Somebody reads the log. */
    record Log(boolean warning, String text) implements Effect {}

    /** An answer to who wanted something. */
    record Reply(boolean done, String text) implements Effect {}
}
