package io.aplomb.daemon.console;

import io.aplomb.api.platform.Picture;
import io.aplomb.host.control.Captured;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.AdminClient.NobodyThereException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reaches all machines through one machine's cluster daemon. */
final class DaemonLine implements PlatformLine {

    private static final String MACHINES = "machines";

    private final Path socket;

    /** @param environment locates the daemon */
    DaemonLine(Map<String, String> environment) {
        this(StateDirectory.of(environment).socket());
    }

    /** @param socket the daemon's admin socket */
    DaemonLine(Path socket) {
        this.socket = socket;
    }

    @Override
    public Optional<Picture> picture() throws IOException {
        try {
            String told = output(Captured.ask(socket, List.of(MACHINES, "picture"), Map.of()));
            return Optional.of(PlatformJson.read(told, Picture.class));
        } catch (NobodyThereException alone) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<String> events() throws IOException {
        try {
            return Optional.of(
                    output(Captured.ask(socket, List.of("pcs", "cluster", "events"), Map.of())));
        } catch (NobodyThereException alone) {
            return Optional.empty();
        }
    }

    @Override
    public String ask(String machine, List<String> question) throws IOException {
        List<String> words = new ArrayList<>(List.of(MACHINES, "ask", machine));
        words.addAll(question);
        return output(Captured.ask(socket, words, Map.of()));
    }

    @Override
    public Captured.Answer pcs(List<String> words, String author) throws IOException {
        List<String> all = new ArrayList<>(List.of(MACHINES, "deed", author));
        all.addAll(words);
        String told = output(Captured.ask(socket, all, Map.of()));
        return PlatformJson.read(told, Captured.Answer.class);
    }

    private static String output(Captured.Answer answer) throws IOException {
        if (answer.code() != 0) {
            throw new IOException(answer.errors().strip());
        }
        return answer.output();
    }
}
