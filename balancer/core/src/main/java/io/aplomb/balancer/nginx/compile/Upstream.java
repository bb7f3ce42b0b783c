package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A group of servers: an {@code upstream} block, or a single server named by {@code proxy_pass}. @param servers the members @param balancing the complete HAProxy lines that select the algorithm @param hashKey the key of {@code hash} @param idleConnections idle connections kept per server ({@code keepalive}), 0 for none */
record Upstream(
        Word at,
        String name,
        List<Member> servers,
        List<List<String>> balancing,
        @Nullable Word hashKey,
        int idleConnections) {

    private static final int DEFAULT_PORT = 80;
    private static final int MAX_WEIGHT = 256;

    /** The sample that is hashed. A rule sets it from {@code hashKey}. */
    private static final String HASH_KEY = "var(txn.hash_key)";

    private static final int MANY = 10_000_000;

    /** One server. @param words the tokens of its {@code server} line, starting at the name @param patience the passive health check options, ignored if it is the only server */
    record Member(Word at, List<String> words, List<String> patience) {
        Member {
            words = List.copyOf(words);
            patience = List.copyOf(patience);
        }
    }

    Upstream {
        servers = List.copyOf(servers);
        balancing = List.copyOf(balancing);
    }

    /** Returns an upstream for a single server named by {@code proxy_pass}. */
    static Upstream of(Word at, String address) {
        return new Upstream(
                at,
                address,
                List.of(new Member(at, List.of(address, address), List.of())),
                List.of(),
                null,
                0);
    }

    static Upstream read(Directive block, Findings findings) throws Refusal {
        Set<String> names = new HashSet<>();
        List<Member> servers = new ArrayList<>();
        List<List<String>> balancing = new ArrayList<>();
        Word hashKey = null;
        int idle = 0;
        for (Directive each : block.inside()) {
            switch (each.name().text()) {
                case "server" -> servers.add(server(each, names, findings));
                case "least_conn" -> balancing.add(List.of("balance", "leastconn"));
                case "ip_hash" -> balancing.add(List.of("balance", "ip-hash"));
                case "random" -> balancing.add(random(each));
                case "hash" -> {
                    hashKey = each.at(0);
                    balancing.addAll(hash(each, findings));
                }
                case "keepalive" ->
                        idle = Quantities.number(each.at(0), each.text(0), 1, MANY, findings);
                default -> {}
            }
        }
        if (servers.isEmpty()) {
            throw findings.refuse(
                    block.at(0), "an upstream without servers", "write: server ADDRESS:PORT;");
        }
        refuseBackups(block, findings);
        if (balancing.isEmpty()) {
            balancing.add(List.of("balance", "smooth-rr"));
        }
        return new Upstream(block.at(0), block.text(0), servers, balancing, hashKey, idle);
    }

    /** Rejects backup servers with hash or random balancing, as nginx does. */
    private static void refuseBackups(Directive block, Findings findings) throws Refusal {
        List<String> names = block.inside().stream().map(each -> each.name().text()).toList();
        if (names.stream().noneMatch(List.of("ip_hash", "hash", "random")::contains)) {
            return;
        }
        for (Directive each : block.inside()) {
            for (Word word : each.arguments()) {
                if (each.is("server") && word.is("backup")) {
                    throw findings.refuse(
                            word, "this balancing method does not support backup servers", "remove 'backup'");
                }
            }
        }
    }

    private static List<String> random(Directive directive) {
        return List.of("balance", directive.text(0).equals("two") ? "random(2)" : "random(1)");
    }

    private static List<List<String>> hash(Directive directive, Findings findings) throws Refusal {
        Word key = directive.at(0);
        if (!Text.hasVariables(key.text())) {
            throw findings.refuse(
                    key,
                    "a constant hash key sends all requests to one server",
                    "use a variable such as $request_uri");
        }
        boolean consistent = directive.text(1).equals("consistent");
        return List.of(
                List.of("balance", "hash", HASH_KEY),
                List.of("hash-type", consistent ? "ketama" : "memcached"));
    }

    private static Member server(Directive line, Set<String> names, Findings findings)
            throws Refusal {
        Word at = line.at(0);
        List<String> words = new ArrayList<>();
        words.add(unique(at.text(), names));
        words.add(address(at.text(), DEFAULT_PORT));
        String fails = "1";
        String rest = "10s";
        for (Word word : line.arguments().subList(1, line.arguments().size())) {
            int equals = word.text().indexOf('=');
            String name = equals < 0 ? word.text() : word.text().substring(0, equals);
            String value = word.text().substring(equals + 1);
            switch (name) {
                case "weight" ->
                        words.addAll(
                                List.of("weight", number(word, value, 1, MAX_WEIGHT, findings)));
                case "max_conns" ->
                        words.addAll(List.of("maxconn", number(word, value, 0, MANY, findings)));
                case "backup" -> words.add("backup");
                case "down" -> words.add("disabled");
                case "max_fails" -> fails = number(word, value, 0, 1_000_000, findings);
                case "fail_timeout" -> {
                    Word time = new Word(value, false, word.position(), word.width());
                    rest = Quantities.timeMs(time, findings) + "ms";
                }
                default ->
                        throw findings.unknown(
                                word,
                                "parameter of a server",
                                name,
                                List.of(
                                        "weight",
                                        "max_conns",
                                        "max_fails",
                                        "fail_timeout",
                                        "backup",
                                        "down"));
            }
        }
        return new Member(at, words, List.of("max-fails", fails, "fail-timeout", rest));
    }

    private static String number(Word at, String text, int least, int most, Findings findings)
            throws Refusal {
        return Integer.toString(Quantities.number(at, text, least, most, findings));
    }

    private static String unique(String address, Set<String> taken) {
        String name = address.replaceAll("[^A-Za-z0-9_.:-]", "_");
        String free = name;
        for (int i = 2; !taken.add(free); i++) {
            free = name + "-" + i;
        }
        return free;
    }

    /** Converts an address to HAProxy's syntax, adding the default port. */
    static String address(String text, int defaultPort) {
        if (text.startsWith("unix:")) {
            return "unix@" + text.substring(5);
        }
        boolean hasPort = text.matches(".*[^:]:\\d+") && !text.endsWith("]");
        return hasPort ? text : text + ":" + defaultPort;
    }
}
