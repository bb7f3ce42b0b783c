package io.aplomb.cache.vcl;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An object of {@code directors.shard_param()}: defaults that {@code vcl_init} sets for the
 * program, and a fetch for itself. Thread-safe.
 */
final class ShardParameters {
    private static final Set<Hook> SCOPE =
            Set.of(
                    Hook.INIT,
                    Hook.PIPE,
                    Hook.BACKEND_FETCH,
                    Hook.BACKEND_RESPONSE,
                    Hook.BACKEND_ERROR);

    static final Library METHODS =
            new Library()
                    .procedure("clear()", (task, a) -> of(task, a).put(task, ShardChoice.EMPTY))
                    .procedure(
                            "set(" + ShardChoice.PARAMETERS + ")",
                            (task, a) ->
                                    of(task, a)
                                            .put(
                                                    task,
                                                    ShardChoice.of(a).over(of(task, a).own(task))))
                    .function("STRING get_by()", (task, a) -> read(task, a).by())
                    .function(
                            "INT get_key()",
                            (task, a) ->
                                    task.hook == Hook.INIT
                                            ? read(task, a).key()
                                            : Long.valueOf(read(task, a).position(task)))
                    .function("INT get_alt()", (task, a) -> read(task, a).alternative())
                    .function("REAL get_warmup()", (task, a) -> read(task, a).warmup())
                    .function("BOOL get_rampup()", (task, a) -> read(task, a).rampup())
                    .function("STRING get_healthy()", (task, a) -> read(task, a).healthy())
                    .function("BLOB use()", (_, a) -> a.receiver(ShardParameters.class));

    private volatile ShardChoice ofProgram = ShardChoice.EMPTY;

    /** Returns the object that an argument of type BLOB stands for, or null if it was not given. */
    static @Nullable ShardParameters argument(Arguments arguments, int index) {
        if (arguments.given(index) && !(arguments.nullable(index) instanceof ShardParameters)) {
            throw new VclFailure("shard: param must be the result of use()");
        }
        return (ShardParameters) arguments.nullable(index);
    }

    /** Returns the values that are set, for a task. */
    ShardChoice choice(Task task) {
        return own(task).over(ofProgram);
    }

    private ShardChoice own(Task task) {
        return task.hook == Hook.INIT
                ? ofProgram
                : (ShardChoice) task.moduleState().getOrDefault(this, ShardChoice.EMPTY);
    }

    private void put(Task task, ShardChoice choice) {
        if (task.hook == Hook.INIT) {
            ofProgram = choice;
        } else {
            task.moduleState().put(this, choice);
        }
    }

    private static ShardChoice read(Task task, Arguments arguments) {
        return arguments.receiver(ShardParameters.class).choice(task).over(ShardChoice.DEFAULT);
    }

    private static ShardParameters of(Task task, Arguments arguments) {
        if (!SCOPE.contains(task.hook)) {
            throw new VclFailure(
                    "shard_param can be changed only in vcl_init, vcl_pipe and the backend subroutines");
        }
        return arguments.receiver(ShardParameters.class);
    }
}
