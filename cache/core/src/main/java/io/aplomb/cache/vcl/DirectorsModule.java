package io.aplomb.cache.vcl;

import java.util.Set;

/** The module {@code directors}, as described in vmod_directors(3). */
final class DirectorsModule {
    static final Library LIBRARY =
            new Library()
                    .objects(
                            "round_robin()",
                            (_, a) -> create(a, Pool.Rule.ROUND_ROBIN),
                            unweighted())
                    .objects(
                            "fallback(BOOL sticky=false)",
                            (_, a) ->
                                    create(
                                            a,
                                            a.bool(0)
                                                    ? Pool.Rule.STICKY_FALLBACK
                                                    : Pool.Rule.FALLBACK),
                            unweighted())
                    .objects(
                            "random()",
                            (_, a) -> create(a, Pool.Rule.RANDOM),
                            pool("REAL")
                                    .function(
                                            "BACKEND backend()", (_, a) -> a.receiver(Pool.class)))
                    .objects(
                            "hash()",
                            (_, a) -> create(a, Pool.Rule.RANDOM),
                            pool("REAL weight=1")
                                    .function(
                                            "BACKEND backend(STRING)",
                                            (task, a) ->
                                                    a.receiver(Pool.class)
                                                            .byWeight(
                                                                    task,
                                                                    Math.scalb(
                                                                            (double)
                                                                                    ShardRing.key(
                                                                                            a.text(
                                                                                                    0)),
                                                                            -32))))
                    .objects(
                            "shard()",
                            (_, a) -> new ShardDirector(a.receiver(String.class)),
                            ShardDirector.METHODS)
                    .objects(
                            "shard_param()",
                            (_, _) -> new ShardParameters(),
                            ShardParameters.METHODS)
                    .function(
                            "BACKEND lookup(STRING)",
                            Set.of(Hook.INIT, Hook.FINI),
                            (task, a) ->
                                    task.program.backends().stream()
                                            .filter(backend -> backend.toString().equals(a.text(0)))
                                            .findFirst()
                                            .orElse(null));

    private DirectorsModule() {}

    private static Pool create(Arguments arguments, Pool.Rule rule) {
        return new Pool(arguments.receiver(String.class), rule);
    }

    private static Library unweighted() {
        return pool("").function("BACKEND backend()", (_, a) -> a.receiver(Pool.class));
    }

    private static Library pool(String weight) {
        return new Library()
                .procedure(
                        "add_backend(BACKEND, " + weight + ")",
                        (_, a) ->
                                a.receiver(Pool.class)
                                        .add(
                                                a.get(0, Director.class),
                                                a.count() > 1 ? a.real(1) : 1))
                .procedure(
                        "remove_backend(BACKEND)",
                        (_, a) -> a.receiver(Pool.class).remove(a.get(0, Director.class)));
    }
}
