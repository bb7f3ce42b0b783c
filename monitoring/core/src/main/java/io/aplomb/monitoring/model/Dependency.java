package io.aplomb.monitoring.model;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A condition on the state of services. */
public sealed interface Dependency {

    /** That service is well. */
    record Up(ServiceName service) implements Dependency {}

    /** All of these hold. */
    record All(List<Dependency> parts) implements Dependency {
        /** Keeps a copy. */
        public All {
            parts = List.copyOf(parts);
        }
    }

    /** One of these holds. */
    record Any(List<Dependency> parts) implements Dependency {
        /** Keeps a copy. */
        public Any {
            parts = List.copyOf(parts);
        }
    }

    /** This does not hold. */
    record Not(Dependency part) implements Dependency {}

    /** {@code 1} or {@code 0}. */
    record Constant(boolean holds) implements Dependency {}

    /** Whether it holds, if a service is well when the predicate says so. */
    default boolean holds(Predicate<ServiceName> well) {
        return switch (this) {
            case Up up -> well.test(up.service());
            case All all -> all.parts().stream().allMatch(part -> part.holds(well));
            case Any any -> any.parts().stream().anyMatch(part -> part.holds(well));
            case Not not -> !not.part().holds(well);
            case Constant constant -> constant.holds();
        };
    }

    /** The services that it speaks of, in its order. */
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
