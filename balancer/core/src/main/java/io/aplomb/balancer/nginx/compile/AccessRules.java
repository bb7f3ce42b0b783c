package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.value.SizeValue;
import io.aplomb.balancer.model.NginxLog;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Translator of a location's access control: body size limit, {@code allow}, {@code deny} and basic
 * authentication.
 */
final class AccessRules {

    private static final long DEFAULT_BODY_BYTES = 1 << 20;

    private final SectionDraft rules;
    private final LocalResponses responses;
    private final UserFiles users;
    private final NginxDiagnostics findings;

    AccessRules(
            SectionDraft rules,
            LocalResponses responses,
            UserFiles users,
            NginxDiagnostics findings) {
        this.rules = rules;
        this.responses = responses;
        this.users = users;
        this.findings = findings;
    }

    /** Writes the body size check, which nginx performs before any rewriting. */
    void size(Location location, RuleCondition guard) throws InvalidLineException {
        Level level = location.level();
        long bytes = level.bytes("client_max_body_size", DEFAULT_BODY_BYTES, findings);
        if (bytes > 0) {
            responses.error(
                    guard.and("req.hdr_val(content-length)", "gt", "" + bytes), location.at(), 413);
            // Covers bodies without a declared length.
            if (bytes <= SizeValue.MAX) {
                rules.add(guard, location.at(), "http-request", "set-max-body", "" + bytes);
            }
        }
    }

    /**
     * Writes the address and password checks. Both must pass, or either with {@code satisfy any}.
     */
    void write(Level level, RuleCondition guard, Interpolator text) throws InvalidLineException {
        Directive except = exception(level).orElse(null);
        if (except == null) {
            check(level, guard, text);
            return;
        }
        check(level, guard.and(methods(except)), text);
        check(level.inside(except), guard.andNot(methods(except)), text);
    }

    /** Returns a location's {@code limit_except} block. */
    static Optional<Directive> exception(Level level) {
        return level.own().stream().filter(each -> each.is("limit_except")).findFirst();
    }

    /**
     * Returns the ACL tokens for the methods to which a {@code limit_except} block does not apply.
     */
    static String[] methods(Directive except) {
        List<String> methods = new ArrayList<>(List.of("method"));
        except.arguments().forEach(token -> methods.add(token.text().toUpperCase(Locale.ROOT)));
        if (methods.contains("GET")) {
            methods.add("HEAD");
        }
        return methods.toArray(String[]::new);
    }

    private void check(Level level, RuleCondition guard, Interpolator text)
            throws InvalidLineException {
        ConfigToken uri = AuthRequests.uri(level).orElse(null);
        if (uri == null || !satisfiesAny(level)) {
            checkLocally(level, guard);
            if (uri != null) {
                AuthRequests.write(level, rules, guard, text);
            }
            return;
        }
        if (level.value("auth_basic").filter(token -> !token.is("off")).isPresent()) {
            throw findings.refuse(
                    uri,
                    "'satisfy any' cannot combine auth_request with auth_basic",
                    "check the password in the location of the subrequest");
        }
        for (Denial each : denials(level, guard)) {
            AuthRequests.write(level, rules, each.guard(), text);
        }
        RuleCondition others = unlisted(level, guard).orElse(null);
        if (others != null) {
            AuthRequests.write(level, rules, others, text);
        }
    }

    private void checkLocally(Level level, RuleCondition guard) throws InvalidLineException {
        ConfigToken realm =
                level.value("auth_basic").filter(token -> !token.is("off")).orElse(null);
        ConfigToken file = level.value("auth_basic_user_file").orElse(null);
        List<Denial> denials = denials(level, guard);
        if (realm == null || file == null || !satisfiesAny(level)) {
            for (Denial each : denials) {
                rules.logError(each.guard(), each.at(), NginxLog.ERROR, "access forbidden by rule");
                responses.error(each.guard(), each.at(), 403);
            }
        }
        if (realm == null || file == null) {
            return;
        }
        // Reject duplicate headers: the server might trust a different one from the one that was
        // checked.
        responses.page(guard.and("req.fhdr_cnt(authorization)", "gt", "1"), realm, 400);
        if (satisfiesAny(level)) {
            for (Denial each : denials) {
                requireAuthentication(realm, file, each.guard());
            }
        }
        RuleCondition others = satisfiesAny(level) ? unlisted(level, guard).orElse(null) : guard;
        if (others != null) {
            requireAuthentication(realm, file, others);
        }
    }

    private void requireAuthentication(ConfigToken realm, ConfigToken file, RuleCondition guard)
            throws InvalidLineException {
        if (Interpolator.hasVariables(realm.text())) {
            throw findings.refuse(
                    realm,
                    "the realm cannot contain variables",
                    "to let some addresses in without a password, write 'satisfy any' and 'allow'");
        }
        RuleCondition unauthenticated = guard.andNot("http_auth(" + users.listOf(file) + ")");
        responses.error(
                unauthenticated,
                realm,
                401,
                "WWW-Authenticate",
                Interpolator.literal("Basic realm=\"" + realm.text() + "\""));
    }

    /** The requests for which a {@code deny} is the first matching line. */
    record Denial(ConfigToken at, RuleCondition guard) {}

    static List<Denial> denials(Level level, RuleCondition guard) {
        List<Denial> denials = new ArrayList<>();
        RuleCondition open = guard;
        for (Directive line : lines(level)) {
            ConfigToken address = line.at(0);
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
    private static Optional<RuleCondition> unlisted(Level level, RuleCondition guard) {
        RuleCondition open = guard;
        for (Directive line : lines(level)) {
            if (line.at(0).is("all")) {
                return Optional.empty();
            }
            open = open.andNot(isIn("src", line.at(0)));
        }
        return Optional.of(open);
    }

    private static boolean satisfiesAny(Level level) {
        return level.value("satisfy").filter(token -> token.is("any")).isPresent();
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
    static String[] isIn(String sample, ConfigToken address) {
        return new String[] {ofFamily(sample, address), "-m", "ip", network(address)};
    }

    /**
     * Restricts the sample to the network's family. A plain ACL would find 2002:a00:1:: in
     * 10.0.0.0/8, and every IPv4 address in ::/0.
     */
    static String ofFamily(String sample, ConfigToken address) {
        return sample + (address.text().contains(":") ? ",ip_only(6)" : ",ip_only(4)");
    }

    /** Strips leading zeros, which nginx ignores but an ACL reads as octal. */
    static String network(ConfigToken address) {
        return address.text().replaceAll("(?<![^.])0+(?=[0-9])", "");
    }
}
