package io.aplomb.host.events;

import io.aplomb.host.process.StateLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Locates the directory in which a machine's processes record events. */
public final class EventDirectory {

    /** The environment variable that names the directory; {@value #OFF} disables recording. */
    public static final String VARIABLE = "APLOMB_EVENTS";

    private static final String OFF = "off";

    private EventDirectory() {}

    /**
     * Returns the value of {@value #VARIABLE}, or else {@code events} in the state directory of the
     * node, the machine (for root) or the user.
     *
     * @return empty if recording is disabled or there is no home directory
     */
    public static Optional<Path> of(Map<String, String> environment) {
        String named = environment.getOrDefault(VARIABLE, "");
        if (named.equals(OFF)) {
            return Optional.empty();
        }
        if (!named.isEmpty()) {
            return Optional.of(Path.of(named).toAbsolutePath());
        }
        return StateLocation.of(environment).map(EventDirectory::inState);
    }

    /** Returns the event directory within a state directory. */
    public static Path inState(Path state) {
        return state.resolve("events");
    }

    /** Creates the directory if it is missing, and returns whether it exists now. */
    public static boolean create(Path directory) {
        try {
            return Files.isDirectory(Files.createDirectories(directory));
        } catch (IOException refused) {
            return false;
        }
    }
}
