package io.aplomb.formats.nginx.compile;

import static java.util.Map.entry;

import io.aplomb.formats.nginx.syntax.Directive;
import io.aplomb.formats.text.Refusal;
import io.aplomb.formats.text.Word;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * nginx's variables as samples of a request. What a rule may change before it is used, such as a
 * header, is remembered by a rule in front of all others, and only if it is used at all.
 */
final class Variables {

    /** Where the decoded path is kept, with dots and doubled slashes resolved. */
    static final String URI = "var(txn.uri)";

    private static final Map<String, String> PLAIN =
            Map.ofEntries(
                    entry("host", "var(txn.host)"),
                    entry("remote_addr", "src"),
                    entry("realip_remote_addr", "src"),
                    entry("binary_remote_addr", "src"),
                    entry("remote_port", "src_port"),
                    entry("server_addr", "dst"),
                    entry("server_port", "dst_port"),
                    entry("scheme", "ssl_fc,iif(https,http)"),
                    entry("request_method", "method"),
                    entry("uri", URI),
                    entry("document_uri", URI),
                    entry("args", "query"),
                    entry("query_string", "query"),
                    entry("hostname", "hostname"),
                    entry("ssl_protocol", "ssl_fc_protocol"),
                    entry("ssl_cipher", "ssl_fc_cipher"),
                    entry("ssl_server_name", "ssl_fc_sni"),
                    entry("ssl_client_serial", "ssl_c_serial,hex"),
                    entry("ssl_client_fingerprint", "ssl_c_sha1,hex,lower"),
                    entry("ssl_client_s_dn", "ssl_c_s_dn(,0,rfc2253)"),
                    entry("ssl_client_i_dn", "ssl_c_i_dn(,0,rfc2253)"));

    /** Those that a sample gives, and which a rule may change. */
    private static final Map<String, String> REMEMBERED =
            Map.of(
                    "request_uri", "pathq",
                    "request_id", "uuid,regsub(-,,g)");

    /** A format for the client's certificate in PEM (RFC 7468), percent-encoded. */
    private static final String ESCAPED_PEM =
            "-----BEGIN%%20CERTIFICATE-----%%0A%[ssl_c_der,base64,regsub('(.{1,64})','\\1%0A',g),"
                    + "regsub('\\+',%2B,g),regsub(/,%2F,g),regsub(=,%3D,g)]-----END%%20CERTIFICATE-----%%0A";

    /** Those made of text and samples: a line for each case, the last that applies counts. */
    private static final Map<String, List<List<String>>> COMPOSED =
            Map.of(
                    "proxy_add_x_forwarded_for",
                    List.of(
                            List.of("%[src]"),
                            List.of(
                                    "%[req.fhdr(x-forwarded-for)], %[src]",
                                    "if", "{", "req.fhdr_cnt(x-forwarded-for)", "gt", "0", "}")),
                    "is_args",
                    List.of(
                            List.of(""),
                            List.of("?", "if", "{", "query", "-m", "len", "gt", "0", "}")),
                    "redirect_port",
                    List.of(
                            List.of(""),
                            List.of(
                                    ":%[dst_port]",
                                    "if", "!{", "ssl_fc", "}", "!{", "dst_port", "80", "}"),
                            List.of(
                                    ":%[dst_port]",
                                    "if", "{", "ssl_fc", "}", "!{", "dst_port", "443", "}")),
                    "ssl_client_verify",
                    List.of(
                            List.of("%[ssl_c_used,iif(SUCCESS,NONE)]"),
                            failed("1:", "unable to verify the first certificate"),
                            failed("18", "self-signed certificate"),
                            failed("19", "self-signed certificate in certificate chain"),
                            failed("20", "unable to get local issuer certificate")),
                    "ssl_client_escaped_cert",
                    List.of(List.of(""), List.of(ESCAPED_PEM, "if", "{", "ssl_c_used", "}")),
                    "server_protocol",
                    List.of(List.of("HTTP/%[req.ver]")));

    private final SectionDraft memory;
    private final Findings findings;
    private final Set<String> remembered = new HashSet<>();
    private final Map<String, String> own = new HashMap<>();
    private final Map<String, Directive> maps;

    /**
     * @param memory gets the rules that remember values
     * @param maps {@code map} blocks by the names of the variables they make
     */
    Variables(SectionDraft memory, Map<String, Directive> maps, Findings findings) {
        this.memory = memory;
        this.maps = maps;
        this.findings = findings;
    }

    /** A variable of the configuration ({@code set}, {@code map}): the sample that reads it. */
    String define(String name) {
        return own.computeIfAbsent(name, _ -> "var(" + place(name) + ")");
    }

    /** Where such a variable is kept. */
    static String place(String name) {
        return "txn.set_" + name;
    }

    /**
     * The sample of a variable.
     *
     * @param at the word it is used in
     */
    String sample(Word at, String name) throws Refusal {
        String defined = own.get(name);
        if (defined != null) {
            return defined;
        }
        Directive map = maps.get(name);
        if (map != null) {
            String sample = define(name);
            map(map, name);
            return sample;
        }
        String plain = PLAIN.get(name);
        if (plain != null) {
            return plain;
        }
        if (REMEMBERED.containsKey(name)) {
            return remember(at, name, REMEMBERED.get(name));
        }
        if (COMPOSED.containsKey(name)) {
            return compose(at, name);
        }
        String dashed = name.toLowerCase(Locale.ROOT).replace('_', '-');
        if (name.startsWith("http_")) {
            return remember(at, name, "req.fhdr(" + dashed.substring(5) + ")");
        }
        if (name.startsWith("cookie_")) {
            return remember(at, name, "req.cook(" + name.substring(7) + ")");
        }
        if (name.startsWith("arg_")) {
            return remember(at, name, "url_param(" + name.substring(4) + ")");
        }
        throw findings.unknown(at, "variable", "$" + name, known());
    }

    /** The sample of a variable for rules of the response, when the request may be gone. */
    String afterwards(Word at, String name) throws Refusal {
        for (String prefix : List.of("upstream_http_", "sent_http_")) {
            if (name.startsWith(prefix)) {
                return "res.fhdr(" + name.substring(prefix.length()).replace('_', '-') + ")";
            }
        }
        String now = sample(at, name);
        return now.startsWith("var(") ? now : remember(at, "kept_" + name, now);
    }

    private Set<String> known() {
        Set<String> all = new TreeSet<>();
        for (Set<String> names :
                List.of(PLAIN.keySet(), REMEMBERED.keySet(), COMPOSED.keySet(), own.keySet())) {
            names.forEach(name -> all.add("$" + name));
        }
        return all;
    }

    /** {@code map}: an equal text, else the first expression that matches, else the default. */
    private void map(Directive map, String name) throws Refusal {
        Text text = new Text(this, Map.of());
        String from = text.sample(map.at(0), findings);
        Guard open = Guard.ALWAYS.andNot(define(name), "-m", "found");
        List<Directive> entries = new ArrayList<>(map.inside());
        entries.sort(Comparator.comparingInt(Variables::rank));
        for (Directive entry : entries) {
            String key = entry.name().text();
            Guard guard =
                    switch (rank(entry)) {
                        case 0 ->
                                key.isEmpty()
                                        ? open.andNot(from, "-m", "len", "gt", "0")
                                        : open.and(from, "-m", "str", "-i", "--", unmasked(key));
                        case 1 ->
                                key.startsWith("~*")
                                        ? open.and(from, "-m", "reg", "-i", "--", key.substring(2))
                                        : open.and(from, "-m", "reg", "--", key.substring(1));
                        default -> open;
                    };
            Word value = entry.at(0);
            String format = text.format(value);
            memory.add(guard, value, "http-request", "set-var-fmt(" + place(name) + ")", format);
        }
    }

    /** A backslash keeps a word from being taken for one with a meaning. */
    private static String unmasked(String key) {
        return key.startsWith("\\") ? key.substring(1) : key;
    }

    private static int rank(Directive entry) {
        return entry.is("default") ? 2 : entry.name().text().startsWith("~") ? 1 : 0;
    }

    private String remember(Word at, String name, String sample) {
        if (remembered.add(name)) {
            memory.add(at, "http-request", "set-var(txn." + name + ")", sample);
        }
        return "var(txn." + name + ")";
    }

    private String compose(Word at, String name) {
        if (remembered.add(name)) {
            for (List<String> line : COMPOSED.getOrDefault(name, List.of())) {
                List<String> words = new ArrayList<>(line);
                words.addAll(0, List.of("http-request", "set-var-fmt(txn." + name + ")"));
                memory.add(at, words);
            }
        }
        return "var(txn." + name + ")";
    }

    private static List<String> failed(String errors, String reason) {
        return List.of("FAILED:" + reason, "if", "{", "ssl_c_verify", errors, "}");
    }
}
