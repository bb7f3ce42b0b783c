package io.aplomb.cache.vcl;

import io.aplomb.api.cache.SoftPurge;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The modules that a program can import, and the functions that need no import. */
final class Modules {
    private static final Set<Hook> LOOKED_UP = Set.of(Hook.HIT, Hook.MISS);

    static final Library GLOBAL =
            new Library()
                    .function(
                            "STRING regsub(STRING, REGEX, STRING)",
                            (_, a) -> a.get(1, Regex.class).substitute(a.text(0), a.text(2), false))
                    .function(
                            "STRING regsuball(STRING, REGEX, STRING)",
                            (_, a) -> a.get(1, Regex.class).substitute(a.text(0), a.text(2), true))
                    .procedure(
                            "hash_data(STRING)",
                            Set.of(Hook.HASH),
                            (task, a) -> task.client().addToKey(a.text(0)))
                    .procedure(
                            "synthetic(STRING)",
                            Set.of(Hook.SYNTH, Hook.BACKEND_ERROR),
                            (task, a) -> task.setBody(a.text(0), true))
                    .procedure("ban(STRING)", Hook.TRAFFIC, (task, a) -> task.ban(a.text(0)));

    private static final Library PURGE =
            new Library()
                    .function(
                            "INT hard()",
                            LOOKED_UP,
                            (task, _) -> (long) task.cache().purge(task.client().shared.key))
                    .function(
                            "INT soft(DURATION ttl=0, DURATION grace=-1, DURATION keep=-1)",
                            LOOKED_UP,
                            Modules::softPurge);

    private static final Library XKEY =
            new Library()
                    .function(
                            "INT purge(STRING keys)",
                            Hook.TRAFFIC,
                            (task, a) -> (long) task.cache().purgeTags(tags(a.text(0)), false))
                    .function(
                            "INT softpurge(STRING keys)",
                            Hook.TRAFFIC,
                            (task, a) -> (long) task.cache().purgeTags(tags(a.text(0)), true));

    static final Map<String, Library> BY_NAME =
            new TreeMap<>(
                    Map.of(
                            "std",
                            StdModule.LIBRARY,
                            "directors",
                            DirectorsModule.LIBRARY,
                            "cookie",
                            CookieModule.LIBRARY,
                            "purge",
                            PURGE,
                            "blob",
                            BlobModule.LIBRARY,
                            "xkey",
                            XKEY,
                            "vsthrottle",
                            Throttle.LIBRARY,
                            "dynamic",
                            DynamicModule.LIBRARY));

    private Modules() {}

    /** Splits a list of tags at white space and commas. */
    static Set<String> tags(String list) {
        return Stream.of(list.split("[\\s,]+"))
                .filter(tag -> !tag.isEmpty())
                .collect(Collectors.toSet());
    }

    private static Long softPurge(Task task, Arguments a) {
        SoftPurge purge =
                new SoftPurge(
                        Optional.of(Task.milliseconds(a.real(0))),
                        Optional.of(Task.milliseconds(a.real(1))).filter(graceMs -> graceMs >= 0),
                        Optional.of(Task.milliseconds(a.real(2))).filter(keepMs -> keepMs >= 0));
        return (long) task.cache().softPurge(task.client().shared.key, purge);
    }
}
