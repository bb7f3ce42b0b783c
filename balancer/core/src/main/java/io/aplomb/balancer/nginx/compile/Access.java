package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.value.SizeValue;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Translator of a location's access control: body size limit, {@code allow}, {@code deny} and basic authentication. */
final class Access {

    private static final long DEFAULT_BODY_BYTES = 1 << 20;

    private final SectionDraft rules;
    private final Answers answers;
    private final UserFiles users;
    private final Findings findings;

    Access(SectionDraft rules, Answers answers, UserFiles users, Findings findings) {
        this.rules = rules;
        this.answers = answers;
        this.users = users;
        this.findings = findings;
    }

    /** Writes the body size check, which nginx performs before any rewriting. */
    void size(Location location, Guard guard) throws Refusal {
        Level level = location.level();
        long bytes = level.bytes("client_max_body_size", DEFAULT_BODY_BYTES, findings);
        if (bytes > 0) {
            answers.error(
                    level,
                    guard.and("req.hdr_val(content-length)", "gt", "" + bytes),
                    location.at(),
                    413);
            // Covers bodies without a declared length.
            if (bytes <= SizeValue.MAX) {
                rules.add(guard, location.at(), "http-request", "set-max-body", "" + bytes);
            }
        }
    }

    /** Writes the address and password checks. Both must pass, or either with {@code satisfy any}. */
    void write(Level level, Guard guard) throws Refusal {
        Word realm = level.value("auth_basic").filter(word -> !word.is("off")).orElse(null);
        Word file = level.value("auth_basic_user_file").orElse(null);
        List<Denial> denials = denials(level, guard);
        if (realm == null || file == null || !isAnyEnough(level)) {
            denials.forEach(each -> answers.error(level, each.guard(), each.at(), 403));
        }
        if (realm == null || file == null) {
            return;
        }
        // Reject duplicate headers: the server might trust a different one from the one that was
        // checked.
        answers.page(guard.and("req.fhdr_cnt(authorization)", "gt", "1"), realm, 400);
        if (isAnyEnough(level)) {
            for (Denial each : denials) {
                ask(realm, file, each.guard());
            }
        }
        Guard others = isAnyEnough(level) ? unlisted(level, guard).orElse(null) : guard;
        if (others != null) {
            ask(realm, file, others);
        }
    }

    private void ask(Word realm, Word file, Guard guard) throws Refusal {
        if (Text.hasVariables(realm.text())) {
            throw findings.refuse(
                    realm,
                    "the realm cannot contain variables",
                    "to let some addresses in without a password, write 'satisfy any' and 'allow'");
        }
        Guard stranger = guard.andNot("http_auth(" + users.listOf(file) + ")");
        rules.add(stranger, realm, "http-request", "auth", "realm", realm.text());
    }

    /** The requests for which a {@code deny} is the first matching line. */
    record Denial(Word at, Guard guard) {}

    static List<Denial> denials(Level level, Guard guard) {
        List<Denial> denials = new ArrayList<>();
        Guard open = guard;
        for (Directive line : lines(level)) {
            Word address = line.at(0);
            boolean all = address.is("all");
            if (line.is("deny")) {
                denials.add(new Denial(address, all ? open : open.and(isIn("src", address))));
            } else if (!all) {
                open = open.andNot(isIn("src", address));
            }
            if (all) {
                break;
            }
        }
        return denials;
    }

    /** Returns the guard for requests that match no line, or empty if there can be none. */
    private static Optional<Guard> unlisted(Level level, Guard guard) {
        Guard open = guard;
        for (Directive line : lines(level)) {
            if (line.at(0).is("all")) {
                return Optional.empty();
            }
            open = open.andNot(isIn("src", line.at(0)));
        }
        return Optional.of(open);
    }

    static boolean admitsNobody(Level level) {
        List<Directive> lines = lines(level);
        return !isAnyEnough(level)
                && !lines.isEmpty()
                && lines.getFirst().is("deny")
                && lines.getFirst().at(0).is("all");
    }

    private static boolean isAnyEnough(Level level) {
        return level.value("satisfy").filter(word -> word.is("any")).isPresent();
    }

    private static List<Directive> lines(Level level) {
        List<Directive> lines = new ArrayList<>();
        for (Level at = level; at != null && lines.isEmpty(); at = at.outer()) {
            at.own().stream()
                    .filter(each -> each.is("allow") || each.is("deny"))
                    .forEach(lines::add);
        }
        return lines;
    }

    /** Returns the ACL tokens that test whether a sample is in a network. */
    static String[] isIn(String sample, Word address) {
        return new String[] {ofFamily(sample, address), "-m", "ip", network(address)};
    }

    /** Restricts the sample to the network's family. A plain ACL would find 2002:a00:1:: in 10.0.0.0/8, and every IPv4 address in ::/0. */
    static String ofFamily(String sample, Word address) {
        return sample + (address.text().contains(":") ? ",ip_only(6)" : ",ip_only(4)");
    }

    /** Strips leading zeros, which nginx ignores but an ACL reads as octal. */
    static String network(Word address) {
        return address.text().replaceAll("(?<![^.])0+(?=[0-9])", "");
    }
}
