package io.aplomb.platform.compile;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A language of which an application can require a version, with a sign such as {@code node>=22}.
 */
public enum Language {
    NODE("node", "Node.js", "nodejs", "from NodeSource's repository"),
    PYTHON("python3", "Python", "python3", "in /usr/local/bin"),
    RUBY("ruby", "Ruby", "ruby", "in /usr/local/bin"),
    PHP("php", "PHP", "php-fpm", "from the repository deb.sury.org"),
    JAVA("java", "Java", "default-jdk-headless", "from Debian's or Adoptium's repository");

    /** What stands between the program and the version in a sign. */
    public static final String AT_LEAST = ">=";

    /**
     * The shell command that succeeds if the program in PATH satisfies the sign in {@code $sign}.
     */
    public static final String TEST =
            "found=$(\"${sign%>=*}\" --version 2>/dev/null | grep -oE '[0-9]+([.][0-9]+)*' | head -n 1);"
                    + " printf '%s\\n' \"${sign#*>=}\" \"$found\" | sort -CV";

    /** The start of a package's version, without its epoch. Debian writes Java 17 as 1.17. */
    private static final Pattern OF_PACKAGE =
            Pattern.compile("(?:[0-9]+:)?(?:1\\.)?([0-9]{1,3}(?:\\.[0-9]{1,3})?)");

    private final String program;
    private final String title;
    private final String debianPackage;
    private final String source;

    Language(String program, String title, String debianPackage, String source) {
        this.program = program;
        this.title = title;
        this.debianPackage = debianPackage;
        this.source = source;
    }

    /** Returns the language of a sign, if it is one of these. */
    public static Optional<Language> of(String sign) {
        return Stream.of(values())
                .filter(each -> sign.startsWith(each.program + AT_LEAST))
                .findFirst();
    }

    /**
     * Returns the packages whose version is the one that Debian installs. A new machine has Python
     * itself, and gets only its further package.
     */
    public List<String> debianPackages() {
        return this == PYTHON ? List.of(debianPackage, "python3-venv") : List.of(debianPackage);
    }

    /** Returns whether a version of that package satisfies a sign, as far as it shows. */
    public boolean isSatisfied(String sign, String packageVersion) {
        Matcher version = OF_PACKAGE.matcher(packageVersion);
        return !version.lookingAt()
                || Arrays.compare(numbers(version.group(1)), numbers(least(sign))) >= 0;
    }

    /** Returns what a machine without a sign lacks, with the ways out. */
    String description(String sign) {
        return "%s %s or later (install it %s, use a newer system, deploy an image, or lower 'requires')"
                .formatted(title, least(sign), source);
    }

    private String least(String sign) {
        return sign.substring((program + AT_LEAST).length());
    }

    private static int[] numbers(String version) {
        return Stream.of((version + ".0").split("\\.", -1))
                .limit(2)
                .mapToInt(Integer::parseInt)
                .toArray();
    }
}
