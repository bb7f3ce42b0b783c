package io.aplomb.platform.file;

import static io.aplomb.platform.file.Shape.Key.optional;

import io.aplomb.base.net.IpNetwork;
import io.aplomb.base.yaml.YamlReader;
import io.aplomb.platform.file.Shape.Flag;
import io.aplomb.platform.file.Shape.Many;
import io.aplomb.platform.file.Shape.Section;
import io.aplomb.platform.file.Shape.Text;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Isolation;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.Program;
import java.util.List;
import java.util.Optional;

/** The grammar and the reader of the key {@code staging}. Not thread-safe. */
record StagingReader(YamlReader yaml, Value root) {
    static final String KEY = "staging";
    static final String INHERIT = "inherit";

    /** The keys of an application that a staging platform inherits only on request. */
    static final List<String> BACKGROUND = List.of("jobs", "workers");

    private static final Many HOSTS =
            new Many(
                    new Text(
                            "any|([0-9]+(\\.[0-9]+){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:.]+)(/[1-9][0-9]{0,2})?",
                            "an address, a network such as 198.51.100.0/24, or any"));

    static final Section SECTION =
            new Section(
                    optional(
                            "clients",
                            HOSTS,
                            "The hosts that may use the entry, or any. Default: only its own machines."),
                    optional(
                            "outgoing",
                            HOSTS,
                            "The hosts to which the applications may connect, or any. Default: only its own machines."),
                    optional(
                            "uploads",
                            new Flag(),
                            "Whether a refresh copies the shared files. Default: false."),
                    optional(
                            INHERIT,
                            new Many(new Text(String.join("|", BACKGROUND), "jobs or workers")),
                            "What it also inherits from the file that it extends: jobs, workers."));

    Optional<Isolation> read() {
        return root.get(KEY)
                .map(section ->
                        new Isolation(
                                hosts(section, "clients"),
                                hosts(section, "outgoing"),
                                section.flag("uploads", false)));
    }

    private Optional<List<IpNetwork>> hosts(Value section, String key) {
        return section.texts(key).contains(Isolation.ANY)
                ? Optional.empty()
                : Optional.of(NetworkReader.networks(yaml, section.items(key)));
    }

    /** Refuses the parts that would be outside the limits. */
    void check(Platform platform) {
        if (platform.staging().flatMap(Isolation::clients).isPresent()
                && (!platform.entry().balanced() || platform.entry().haproxy().isPresent())) {
            yaml.slip(
                    root.at("entry"),
                    "only the generated balancer can limit the clients of a staging platform",
                    "limit them yourself, and write 'staging: {clients: any}'");
        }
        for (Application each : platform.applications()) {
            if (platform.staging().flatMap(Isolation::outgoing).isPresent()
                    && (each.program() instanceof Program.Service
                            || each.program() instanceof Program.Agent)) {
                yaml.slip(
                        root.at("applications"),
                        "the outgoing connections of the service or agent %s cannot be limited on a staging platform"
                                .formatted(each.name()),
                        "limit them yourself, and write 'staging: {outgoing: any}'");
            }
        }
    }
}
