package io.aplomb.system;

import io.aplomb.testkit.SystemTest;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.ResourceLocksProvider;

/**
 * Marks a system test class that runs clusters in its own labs. Such classes mostly wait, so they
 * run concurrently. The methods of one class run one after the other. Starting their daemons keeps
 * the processors busy, so CI runs them apart from the other system tests.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@SystemTest
@Tag("cluster")
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(providers = RunsClusters.ClassLock.class)
@interface RunsClusters {
    /** Gives each class its own exclusive lock, which makes JUnit run its methods in one thread. */
    final class ClassLock implements ResourceLocksProvider {
        @Override
        public Set<Lock> provideForClass(Class<?> testClass) {
            return Set.of(new Lock(testClass.getName()));
        }
    }
}
