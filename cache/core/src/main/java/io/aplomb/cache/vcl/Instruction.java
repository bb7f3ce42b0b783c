package io.aplomb.cache.vcl;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A compiled statement. */
@FunctionalInterface
interface Instruction {
    /** Runs the statement. Returns the action if it ends the subroutine, or else null. */
    @Nullable Action run(Task task);

    static Instruction of(Consumer<Task> effect) {
        return task -> {
            effect.accept(task);
            return null;
        };
    }

    static Instruction sequence(List<Instruction> instructions) {
        Instruction[] array = instructions.toArray(Instruction[]::new);
        if (array.length == 1) {
            return array[0];
        }
        return task -> {
            for (Instruction instruction : array) {
                Action action = instruction.run(task);
                if (action != null) {
                    return action;
                }
            }
            return null;
        };
    }
}
