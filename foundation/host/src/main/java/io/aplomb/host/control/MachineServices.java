package io.aplomb.host.control;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Outcome;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All that a machine does for the console, by the first word of the question. */
public final class MachineServices {

    /**
     * Has the processes of the machine do something: the action as JSON, then who wants it.
     * Answered by an {@link Outcome}, or by nothing where it is about nothing there.
     */
    public static final String ACT = "act";

    private final Map<String, MachineService> byName;

    private MachineServices(Map<String, MachineService> byName) {
        this.byName = new LinkedHashMap<>(byName);
    }

    /**
     * What needs nothing but the processes.
     *
     * @param environment says where they are
     */
    public static MachineServices of(Map<String, String> environment) {
        Desks desks = new Desks(environment);
        return new MachineServices(Map.of(ACT, words -> act(desks, words)));
    }

    /** The same and one more. */
    public MachineServices with(String name, MachineService service) {
        Map<String, MachineService> more = new LinkedHashMap<>(byName);
        more.put(name, service);
        return new MachineServices(more);
    }

    private static String act(Desks desks, List<String> words) throws IOException {
        Optional<Outcome> outcome =
                desks.act(PlatformJson.read(words.get(0), Action.class), words.get(1));
        return outcome.map(PlatformJson::write).orElse("");
    }

    /**
     * Answers a question.
     *
     * @param question the name of the service, then its words
     * @throws IOException why not, for a person
     */
    public String answer(List<String> question) throws IOException {
        MachineService service = question.isEmpty() ? null : byName.get(question.getFirst());
        if (service == null) {
            throw new IOException(
                    "this machine does not know how to answer '%s': is it of an older version?"
                            .formatted(String.join(" ", question)));
        }
        return service.answer(question.subList(1, question.size()));
    }
}
