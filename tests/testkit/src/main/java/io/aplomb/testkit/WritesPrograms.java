package io.aplomb.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Marks a test class that writes a program and then executes it. Such classes run one after the
 * other: a child that one of them starts holds the other's open file for a moment, and the kernel
 * refuses to execute a file that is open for writing (ETXTBSY in execve(2)).
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ResourceLock("programs")
public @interface WritesPrograms {}
