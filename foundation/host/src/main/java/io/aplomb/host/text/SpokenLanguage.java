package io.aplomb.host.text;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Which of the two languages people are spoken to, and the option that says so. Pure. */
public final class SpokenLanguage {

    /** The name of {@link #option}. */
    public static final String OPTION = "--lang";

    /** The launcher sets LC_ALL for the Java machine, so that one tells nothing. */
    private static final List<String> VARIABLES = List.of("LANGUAGE", "LC_MESSAGES", "LANG");

    private SpokenLanguage() {}

    /** For any command that speaks both. */
    public static OptionSpec option() {
        return Options.text(OPTION, "en|fr", "The language; the environment's if not given.");
    }

    /** What a command line says of it; {@link #problem} tells whether that is a language. */
    public static Optional<String> asked(ParseResult command) {
        return Optional.ofNullable(command.matchedOptionValue(OPTION, null));
    }

    /**
     * {@code --lang} decides, else the first variable that is set (locale(7)).
     *
     * @param asked the value of {@code --lang}
     */
    public static boolean isFrench(Optional<String> asked, Map<String, String> environment) {
        return isFrench(
                asked.orElseGet(
                        () ->
                                VARIABLES.stream()
                                        .map(name -> environment.getOrDefault(name, ""))
                                        .filter(value -> !value.isEmpty())
                                        .findFirst()
                                        .orElse("")));
    }

    /** Why a value of {@code --lang} is refused; empty where it is none of that. */
    public static Optional<String> problem(String asked) {
        return isFrench(asked) || lower(asked).startsWith("en")
                ? Optional.empty()
                : Optional.of("--lang takes en or fr, not '" + asked + "'");
    }

    private static boolean isFrench(String name) {
        return lower(name).startsWith("fr");
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
