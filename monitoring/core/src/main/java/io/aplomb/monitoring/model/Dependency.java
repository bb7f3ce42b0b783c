package io.aplomb.monitoring.model;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Boolean expression over the states of services. */
public sealed interface Dependency {

    /** True if the service is up. */
    record Up(ServiceName service) implements Dependency {}

    /** True if all parts are true. */
    record All(List<Dependency> parts) implements Dependency {
        public All {
            parts = List.copyOf(parts);
        }
    }

    /** True if any part is true. */
    record Any(List<Dependency> parts) implements Dependency {
        public Any {
            parts = List.copyOf(parts);
        }
    }

    /** Negation. */
    record Not(Dependency part) implements Dependency {}

    /** The constant {@code 1} or {@code 0}. */
    record Constant(boolean holds) implements Dependency {}

    /** Evaluates the expression, using the predicate to decide whether a service is up. */
    default boolean holds(Predicate<ServiceName> isUp) {
        return switch (this) {
            case Up up -> isUp.test(up.service());
            case All all -> all.parts().stream().allMatch(part -> part.holds(isUp));
            case Any any -> any.parts().stream().anyMatch(part -> part.holds(isUp));
            case Not not -> !not.part().holds(isUp);
            case Constant constant -> constant.holds();
        };
    }

    /** Returns the referenced services in order of appearance. */
    default Stream<ServiceName> services() {
        return switch (this) {
            case Up up -> Stream.of(up.service());
            case All all -> all.parts().stream().flatMap(Dependency::services);
            case Any any -> any.parts().stream().flatMap(Dependency::services);
            case Not not -> not.part().services();
            case Constant _ -> Stream.empty();
        };
    }
}
