package io.aplomb.balancer.haproxy.compile;

import io.aplomb.base.Diagnostic;
import java.util.List;

/** Translates errors of {@code add server} and {@code set var} into the HAProxy messages that scripts expect. */
final class CommandWording {

    /** A regular expression for a complete Aplomb message including its suggestion, and the replacement. */
    private record Phrase(String ours, String theirs) {}

    private static final List<Phrase> PHRASES =
            List.of(
                    new Phrase("unknown option ('.*') of 'server'", "unknown keyword $1."),
                    new Phrase(
                            "unknown option ('.*') of 'server'(; did you mean '.*')\\?",
                            "unknown keyword $1$2 maybe ?"),
                    new Phrase("(invalid port '.*') in .*", "$1"),
                    new Phrase(
                            "unknown protocol ('.*?');.*", "'proto' :  unknown MUX protocol $1."),
                    new Phrase(
                            "unknown verify mode ('.*?');.*",
                            "'verify' : unknown verify method $1, only 'none' and 'required' are supported."),
                    new Phrase(
                            "'check' and 'track' exclude each other.*",
                            "unable to enable checks and tracking at the same time!"),
                    new Phrase(
                            "the certificate of .* no 'ca-file' is given(.*)",
                            "verify is enabled by default but no CA file specified$1"),
                    new Phrase(
                            "(server '.*') cannot be checked without a port(.*)",
                            "$1 has neither service port nor check port$2"),
                    new Phrase(
                            "('.*') is not a variable;.*",
                            "invalid variable name $1. It is 'proc.' and then letters, digits, '.' or '_'"),
                    new Phrase(
                            "('.*') needs the (.*), not known at this point.*",
                            "fetch method $1 extracts information from '$2', none of which is available here"));

    private CommandWording() {}

    static String of(Diagnostic mistake) {
        String text =
                mistake.message()
                        + (mistake.suggestion() == null ? "" : "; " + mistake.suggestion());
        return PHRASES.stream()
                .filter(phrase -> text.matches(phrase.ours()))
                .findFirst()
                .map(phrase -> text.replaceFirst(phrase.ours(), phrase.theirs()))
                .orElse(text);
    }
}
