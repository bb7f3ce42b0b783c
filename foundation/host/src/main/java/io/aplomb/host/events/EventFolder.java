package io.aplomb.host.events;

import io.aplomb.host.process.StateFolder;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Where the processes of a machine write down what happens. */
public final class EventFolder {

    /** Names the folder; {@value #OFF} has nothing written. */
    public static final String VARIABLE = "APLOMB_EVENTS";

    private static final String OFF = "off";

    private EventFolder() {}

    /**
     * The folder by the environment: what {@value #VARIABLE} says, else {@code events} in the state
     * directory of the node, else that of the machine for root and one in the home of others.
     *
     * @return empty where nothing is to be written, or there is no home
     */
    public static Optional<Path> of(Map<String, String> environment) {
        String named = environment.getOrDefault(VARIABLE, "");
        if (named.equals(OFF)) {
            return Optional.empty();
        }
        if (!named.isEmpty()) {
            return Optional.of(Path.of(named).toAbsolutePath());
        }
        return StateFolder.of(environment).map(EventFolder::inState);
    }

    /** That of a node whose state directory was named. */
    public static Path inState(Path state) {
        return state.resolve("events");
    }
}
