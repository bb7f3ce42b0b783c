package io.aplomb.balancer.htaccess;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The directives of mod_authz_core: a {@code Require}, or a container of several. No client is ever
 * logged in.
 */
sealed interface Requirements {
    /** The result of a requirement. A negation can fail, but cannot succeed. */
    enum Result {
        GRANTED,
        DENIED,
        NEUTRAL
    }

    Result evaluate(Visit visit) throws RuleException;

    /** Returns whether {@code <Limit>} leaves any of it for the request's method. */
    boolean applies(Visit visit) throws RuleException;

    /** A {@code Require}. */
    record One(Visit.Test limit, boolean negated, Visit.Test test) implements Requirements {
        @Override
        public Result evaluate(Visit visit) throws RuleException {
            return negate(negated, test.holds(visit) ? Result.GRANTED : Result.DENIED);
        }

        @Override
        public boolean applies(Visit visit) throws RuleException {
            return limit.holds(visit);
        }
    }

    /** {@code <RequireAll>}, {@code <RequireAny>}, or its negation {@code <RequireNone>}. */
    record Group(boolean all, boolean negated, List<Requirements> members) implements Requirements {
        @Override
        public Result evaluate(Visit visit) throws RuleException {
            Result decisive = all ? Result.DENIED : Result.GRANTED;
            Result result = Result.NEUTRAL;
            for (Requirements member : members) {
                Result own =
                        member.applies(visit)
                                ? member.evaluate(visit)
                                : all ? Result.GRANTED : Result.NEUTRAL;
                if (own != Result.NEUTRAL && result != decisive) {
                    result = own;
                }
            }
            return negate(negated, result);
        }

        @Override
        public boolean applies(Visit visit) throws RuleException {
            for (Requirements member : members) {
                if (member.applies(visit)) {
                    return true;
                }
            }
            return false;
        }
    }

    private static Result negate(boolean negated, Result result) {
        return !negated ? result : result == Result.GRANTED ? Result.DENIED : Result.NEUTRAL;
    }

    /** Returns whether a {@code Require} names users. */
    static boolean asksForLogin(Line line) {
        return line.keyword(0).matches("valid-user|user|group|(ldap|dbd|dbm|file)-.*");
    }

    static Requirements read(Line line, Visit.Test limit) throws RuleException {
        int at = line.keyword(0).equals("not") ? 1 : 0;
        List<String> values = line.from(at + 1);
        Visit.Test test =
                switch (line.keyword(at)) {
                    case "all" -> _ -> line.keyword(at + 1).equals("granted");
                    case "ip" -> isFrom(line, values);
                    case "local" -> isFrom(line, List.of("127", "::1"));
                    case "method" -> hasMethod(values);
                    case "env" ->
                            visit -> values.stream().anyMatch(visit.environment()::containsKey);
                    default -> {
                        if (!asksForLogin(line)) {
                            throw line.unsupported(line.argument(at));
                        }
                        yield _ -> false;
                    }
                };
        return new One(limit, at == 1, test);
    }

    /** As in Apache, GET and HEAD are one method. */
    static Visit.Test hasMethod(List<String> names) {
        List<String> methods = names.stream().map(Requirements::method).toList();
        return visit -> methods.contains(method(visit.request().method()));
    }

    private static String method(String name) {
        return name.toUpperCase(Locale.ROOT).replace("HEAD", "GET");
    }

    /** Returns the test for networks, which can be the first numbers of an address. */
    static Visit.Test isFrom(Line line, List<String> texts) throws RuleException {
        List<IpNetwork> networks = new ArrayList<>();
        for (String text : texts) {
            String full = text;
            if (text.matches("\\d+(\\.\\d+){0,2}\\.?")) {
                int numbers = text.split("\\.", 0).length;
                full = text.replaceFirst("\\.$", "") + ".0".repeat(4 - numbers) + "/" + numbers * 8;
            }
            IpNetwork network = IpNetwork.parse(full);
            if (network == null) {
                throw line.unsupported(text);
            }
            networks.add(network);
        }
        return visit -> {
            IpAddress client = visit.request().client();
            return client != null && networks.stream().anyMatch(each -> each.contains(client));
        };
    }
}
