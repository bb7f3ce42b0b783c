package io.aplomb.balancer.expr.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.expr.ExpressionToken;
import io.aplomb.balancer.expr.FakeContext;
import io.aplomb.balancer.expr.parser.SampleParser;
import io.aplomb.balancer.expr.pattern.BadPatternException;
import io.aplomb.balancer.expr.pattern.PatternSet;
import io.aplomb.balancer.expr.pattern.SampleResources;
import io.aplomb.base.Check;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the index of rules and criteria with trying each of them in turn. */
final class GuardedListTest {

    private static final SourcePosition HERE = SourcePosition.ofFile("test");
    private static final String HOST = "req.hdr(host),field(1,:)";
    private static final List<String> SAMPLES =
            List.of(HOST, HOST, "req.hdr(host)", "req.fhdr(host),lower", "path", "query", "base");
    private static final List<String> FLAGS =
            List.of("", "-i", "-i", "-m beg", "-i -m beg", "-m end", "-i -m end");

    private final SampleParser samples = new SampleParser(SampleResources.NONE);
    private final AclParser criteria = new AclParser(samples);
    private final AclTable acls = new AclTable();

    @Test
    void next_randomRulesRequestsAndEdits_skipsOnlyRulesThatFail() {
        Seeds.of(300).forEach(seed -> new GuardedListTest().compare(new Random(seed)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if { " + HOST + " -i h%d.example }",
                "if { " + HOST + " -i -m end h%d.example } METH_GET",
                "if !{ var(txn.routed) -m found } { path /%d } { query -m found }"
            })
    void next_thousandsOfNames_proposesOnlyTheOneThatMatches(String condition) {
        GuardedList<Condition> rules = rules(2_000, condition::formatted);
        FakeContext request = FakeContext.request("GET", "/1500", "Host: H1500.example:8080");

        assertThat(rules.next(0, request)).isEqualTo(1_500);
        assertThat(rules.next(1_500, request)).isEqualTo(2_000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if { path,set-var(txn.seen) /%d }",
                "if { path,set-var(txn.seen) -m found } { path /%d }",
                "if { path -m reg a+ } { path /%d }",
                "if { rand(100) -m str %d }"
            })
    void next_testThatHasAnEffectOrVaries_skipsNothing(String condition) {
        assertThat(rules(20, condition::formatted).next(0, FakeContext.request("GET", "/none")))
                .isEqualTo(1);
    }

    private void compare(Random random) throws BadPatternException {
        List<Condition> conditions = new ArrayList<>();
        for (int run = 0; run < 4; run++) {
            String sample = pick(random, SAMPLES);
            String acl = "acl" + run;
            declare(acl, criterion(random, sample));
            for (int i = random.nextInt(30); i > 0; i--) {
                conditions.add(parse(condition(random, sample, acl)));
                if (random.nextBoolean()) {
                    declare(acl, criterion(random, sample));
                }
            }
        }
        GuardedList<Condition> rules = GuardedList.of(conditions, each -> each);
        for (int round = 0; round < 60; round++) {
            if (round >= 40) {
                edit(random);
            }
            check(rules, request(random));
        }
    }

    private static void check(GuardedList<Condition> rules, FakeContext request) {
        for (int i = 0; i < rules.size(); i++) {
            for (Condition skipped : rules.subList(i + 1, rules.next(i, request))) {
                assertThat(skipped.test(request)).as(skipped.source()).isEqualTo(Outcome.FAILS);
            }
        }
        rules.stream()
                .flatMap(Condition::acls)
                .distinct()
                .forEach(acl -> assertThat(acl.test(request)).isEqualTo(inTurn(acl, request)));
    }

    private static Outcome inTurn(Acl acl, FakeContext request) {
        List<Outcome> all = acl.criteria().stream().map(each -> each.test(request)).toList();
        return Stream.of(Outcome.HOLDS, Outcome.UNDECIDED)
                .filter(all::contains)
                .findFirst()
                .orElse(Outcome.FAILS);
    }

    /** Changes the patterns of one criterion, as the runtime API does. */
    private void edit(Random random) throws BadPatternException {
        PatternSet set = pick(random, List.copyOf(samples.patterns().numbered().values()));
        switch (random.nextInt(3)) {
            case 0 -> set.add(text(random), null);
            case 1 -> set.entries(set.currentVersion()).forEach(each -> set.remove(each.pattern()));
            default -> {
                int version = set.prepare();
                set.add(version, text(random), null);
                set.commit(version);
            }
        }
    }

    private static FakeContext request(Random random) {
        String target = "/" + text(random) + "?" + text(random);
        String host = "Host: " + text(random) + pick(random, List.of("", "", ":80", ", ab"));
        FakeContext request =
                switch (random.nextInt(8)) {
                    case 0 -> FakeContext.request("GET", target);
                    case 1 -> FakeContext.request("GET", target, host, "Host: " + text(random));
                    default -> FakeContext.request("GET", target, host);
                };
        if (random.nextInt(20) == 0) {
            request.request = null;
            request.inputIsFinal = false;
        }
        return request;
    }

    private static String condition(Random random, String sample, String acl) {
        String test = "{ " + criterion(random, sample) + " }";
        String other = "{ " + criterion(random, pick(random, SAMPLES)) + " }";
        return switch (random.nextInt(50)) {
            case 0 -> "unless " + test;
            case 1 -> "if !" + test;
            case 2 -> "if " + test + " || " + other;
            case 3, 4, 5 -> "if !" + other + " " + test;
            case 6, 7, 8 -> "if " + test + " " + other;
            case 9, 10, 11 -> "if " + acl;
            default -> "if " + test;
        };
    }

    private static String criterion(Random random, String usualSample) {
        String sample = random.nextInt(50) == 0 ? pick(random, SAMPLES) : usualSample;
        String flags = random.nextInt(50) == 0 ? "-m sub" : pick(random, FLAGS);
        return "%s %s %s /%s".formatted(sample, flags, text(random), text(random));
    }

    /** The alphabet is small, so that patterns overlap. */
    private static String text(Random random) {
        return random.ints(1 + random.nextInt(3), 0, 5)
                .map("aAbB."::charAt)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private GuardedList<Condition> rules(int count, IntFunction<String> condition) {
        return GuardedList.of(
                IntStream.range(0, count).mapToObj(condition).map(this::parse).toList(),
                each -> each);
    }

    private void declare(String name, String text) {
        acls.declare(
                name, Check.present(criteria.parse(tokens(text), HERE, new Diagnostics()), text));
    }

    private Condition parse(String text) {
        return Check.present(
                new ConditionParser(criteria, acls).parse(tokens(text), new Diagnostics()), text);
    }

    private static List<ExpressionToken> tokens(String text) {
        return Stream.of(text.split(" +")).map(each -> new ExpressionToken(each, HERE)).toList();
    }
}
