package io.aplomb.system.structure;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import io.aplomb.testkit.SlowTest;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Enforces docs/internals/library-internals.md: the internals of Netty and of Ratis are each used
 * by one package.
 */
@SlowTest
class LibraryInternalsTest {
    private static final String NETTY = "io.aplomb.balancer.netty";
    private static final String RATIS = "io.aplomb.cluster.store.ratis";

    @Test
    void nettyInternals_areUsedByOnePackage() {
        assertConfined(
                NETTY,
                "io\\.netty\\.(util\\.)?internal\\..*",
                "io\\.netty\\..*Unsafe\\b.*",
                "io\\.netty\\..*\\.(unsafe|memoryAddress)",
                "io\\.netty\\.channel\\.unix\\.Socket",
                "io\\.netty\\.channel\\.unix\\.FileDescriptor\\.(read|write).*",
                "io\\.netty\\.channel\\.epoll\\.(Native|EpollIo(Handle|Event|Ops))");
    }

    @Test
    void ratisInternals_areUsedByOnePackage() {
        assertConfined(
                RATIS,
                "org\\.apache\\.ratis\\..*\\.(impl|segmented)\\..*",
                "org\\.apache\\.ratis\\.grpc\\.server\\..*",
                "org\\.apache\\.ratis\\.util\\.(?!TimeDuration|SizeInBytes).*",
                "org\\.apache\\.ratis\\.proto\\..*RequestProto");
    }

    @Test
    void privateMembers_areAccessedOnlyByThoseTwoPackages() {
        Pattern access =
                Pattern.compile(
                        "java\\.lang\\..*\\.(privateLookupIn|setAccessible|trySetAccessible)");
        assertThat(users(access))
                .isNotEmpty()
                .allMatch(user -> isIn(user, NETTY) || isIn(user, RATIS));
    }

    @Test
    void bothPackages_dependOnNoOtherPackageOfTheirCapability() {
        assertThat(users(Pattern.compile("io\\.aplomb\\.balancer\\.(?!netty\\.).*")))
                .noneMatch(user -> isIn(user, NETTY));
        assertThat(users(Pattern.compile("io\\.aplomb\\.cluster\\.(?!store\\.ratis\\.).*")))
                .noneMatch(user -> isIn(user, RATIS));
    }

    private static void assertConfined(String owner, String... internals) {
        assertThat(users(Pattern.compile(String.join("|", internals))))
                .as("classes that use internals reserved for " + owner)
                .isNotEmpty()
                .allMatch(user -> isIn(user, owner));
    }

    private static boolean isIn(JavaClass type, String packageName) {
        return type.getPackageName().equals(packageName);
    }

    /** Returns the classes that refer to a matching type, or to a matching {@code Type.member}. */
    private static List<JavaClass> users(Pattern name) {
        return ArchitectureTest.CLASSES.stream()
                .filter(type -> references(type).anyMatch(name.asMatchPredicate()))
                .toList();
    }

    private static Stream<String> references(JavaClass type) {
        return Stream.concat(
                type.getDirectDependenciesFromSelf().stream()
                        .map(dependency -> dependency.getTargetClass().getName()),
                type.getAccessesFromSelf().stream()
                        .map(access -> access.getTargetOwner().getName() + "." + access.getName()));
    }
}
