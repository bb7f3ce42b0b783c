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
                    .objects("shard()", (_, _) -> new ShardRing(), shard())
                    .function(
                            "BACKEND lookup(STRING)",
                            Set.of(Hook.INIT, Hook.FINI),
                            (task, a) ->
                                    task.program.backends().stream()
                                            .filter(backend -> backend.toString().equals(a.text(0)))
                                            .findFirst()
                                            .orElse(null))
                    .unsupported("shard_param");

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

    private static Library shard() {
        return new Library()
                .function(
                        "BOOL add_backend(BACKEND backend, [STRING ident], REAL weight=1)",
                        (_, a) ->
                                ring(a).add(
                                                a.get(0, Director.class),
                                                a.text(1).isEmpty()
                                                        ? String.valueOf(a.nullable(0))
                                                        : a.text(1),
                                                a.real(2)))
                .function(
                        "BOOL remove_backend([BACKEND backend], [STRING ident])",
                        (_, a) -> ring(a).remove(a.nullable(0), a.nullable(1)))
                .function("BOOL clear()", (_, a) -> ring(a).clear())
                .function(
                        "BOOL reconfigure(INT replicas=67)",
                        (_, a) -> ring(a).reconfigure(a.integer(0)))
                .function("INT key(STRING)", (_, a) -> ShardRing.key(a.text(0)))
                .function(
                        "BACKEND backend(ENUM{HASH|URL|KEY|BLOB} by=HASH, INT key=0, [BLOB key_blob], INT alt=0, ENUM{CHOSEN|IGNORE|ALL} healthy=CHOSEN)",
                        Hook.TRAFFIC,
                        (task, a) ->
                                ring(a).select(task, shardKey(task, a), a.integer(3), a.text(4)))
                .unsupported("set_warmup", "set_rampup", "associate", "debug");
    }

    private static ShardRing ring(Arguments arguments) {
        return arguments.receiver(ShardRing.class);
    }

    private static long shardKey(Task task, Arguments arguments) {
        return switch (arguments.text(0)) {
            case "KEY" -> arguments.integer(1) & 0xFFFF_FFFFL;
            case "BLOB" -> leadingInt(arguments.blob(2));
            case "HASH" ->
                    task instanceof FetchTask
                            ? leadingInt(task.digest())
                            : ShardRing.key(task.requestHead().target());
            default -> ShardRing.key(task.requestHead().target());
        };
    }

    private static long leadingInt(byte[] bytes) {
        long value = 0;
        for (int i = 0; i < Math.min(Integer.BYTES, bytes.length); i++) {
            value = value << Byte.SIZE | Byte.toUnsignedInt(bytes[i]);
        }
        return value;
    }
}
