package io.aplomb.testkit;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * JUnit listener that loads the project's classes in advance if root runs the tests in a checkout
 * that other users cannot read, such as one in {@code /root}. A thread that works as another
 * account could not open their files. The program itself loads its classes from an open jar.
 */
public final class ClassPreloader implements TestExecutionListener {
    private static final String SUFFIX = ".class";

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (!System.getProperty("user.name", "").equals("root") || !plan.containsTests()) {
            return;
        }
        try {
            ClassLoader loader = ClassPreloader.class.getClassLoader();
            loader.getResource("a search for this name opens every jar");
            for (String entry :
                    System.getProperty("java.class.path", "").split(File.pathSeparator, -1)) {
                Path directory = Path.of(entry).toAbsolutePath();
                if (Files.isDirectory(directory) && !isPublic(directory)) {
                    load(directory, loader);
                }
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static boolean isPublic(Path directory) throws IOException {
        for (Path each = directory; each != null; each = each.getParent()) {
            if (!Files.getPosixFilePermissions(each).contains(PosixFilePermission.OTHERS_EXECUTE)) {
                return false;
            }
        }
        return true;
    }

    private static void load(Path directory, ClassLoader loader) throws IOException {
        List<String> files;
        try (Stream<Path> all = Files.walk(directory)) {
            files =
                    all.map(each -> directory.relativize(each).toString())
                            .filter(name -> name.endsWith(SUFFIX))
                            .toList();
        }
        for (String file : files) {
            try {
                Class.forName(
                        file.substring(0, file.length() - SUFFIX.length()).replace('/', '.'),
                        false,
                        loader);
            } catch (ClassNotFoundException | LinkageError _) {
                // It needs a library that this module's tests do not have, so they cannot use it.
            }
        }
    }
}
