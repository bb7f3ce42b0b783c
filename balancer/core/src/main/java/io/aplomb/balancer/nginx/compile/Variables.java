package io.aplomb.balancer.nginx.compile;

import static java.util.Map.entry;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * nginx's variables as samples of a request. What a rule may change before it is used, such as a
 * header, is remembered by a rule in front of all others, and only if it is used at all.
 */
final class Variables {

    /** Where the decoded path is kept, with dots and doubled slashes resolved. */
    static final String URI = "var(txn.uri)";

    /** The client that a header of the PROXY protocol names. */
    static final String PROXIED = "var(txn.proxy_protocol_addr)";

    /** Converters that write milliseconds as seconds with three decimals. */
    static final String SECONDS = "regsub(^,000),regsub('^0*([0-9]+)([0-9]{3})$','\\1.\\2')";

    private static final Pattern OF_TARGET =
            Pattern.compile("\\$\\{?(?:uri|document_uri|args|query_string|arg_\\w+)\\b");

    private static final String ISO_8601 = "ltime(%Y-%m-%dT%H:%M:%S%z),regsub('(..)$',':\\1')";

    private static final Map<String, String> PLAIN =
            Map.ofEntries(
                    entry("host", "var(txn.host)"),
                    entry("remote_addr", "src"),
                    entry("realip_remote_addr", "fc_src"),
                    entry("https", "ssl_fc,iif(on,)"),
                    entry("proxy_protocol_addr", PROXIED),
                    entry("msec", "date(0,ms)," + SECONDS),
                    entry("time_iso8601", "date," + ISO_8601),
                    entry("ssl_preread_server_name", "req.ssl_sni"),
                    // There is neither early data nor a cache.
                    entry("ssl_early_data", "str()"),
                    entry("upstream_cache_status", "str()"),
                    entry("binary_remote_addr", "src"),
                    entry("remote_port", "src_port"),
                    entry("server_addr", "so_addr"),
                    entry("server_port", "so_port"),
                    entry("scheme", "ssl_fc,iif(https,http)"),
                    entry("request_method", "method"),
                    entry("uri", URI),
                    entry("document_uri", URI),
                    entry("args", "query"),
                    entry("query_string", "query"),
                    entry("is_args", "query,regsub(.+,?)"),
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
                    "remote_user", "http_auth_user",
                    "content_type", "req.fhdr(content-type,1)",
                    "content_length", "req.fhdr(content-length)",
                    "http_cookie", "req.fhdr_list(cookie)",
                    "http_x_forwarded_for", "req.fhdr_list(x-forwarded-for)",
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
                                    "%[req.fhdr_list(x-forwarded-for)], %[src]",
                                    "if", "{", "req.fhdr_cnt(x-forwarded-for)", "gt", "0", "}")),
                    "redirect_port",
                    List.of(
                            List.of(""),
                            List.of(
                                    ":%[so_port]",
                                    "if", "!{", "ssl_fc", "}", "!{", "so_port", "80", "}"),
                            List.of(
                                    ":%[so_port]",
                                    "if", "{", "ssl_fc", "}", "!{", "so_port", "443", "}")),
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
    private final List<String> phase;
    private final Findings findings;
    private final Set<String> remembered = new HashSet<>();
    private final Map<String, String> own = new HashMap<>();
    private final Map<String, Directive> maps;
    private final Map<String, Runnable> offered = new HashMap<>();
    private boolean underscores;

    /**
     * @param memory gets the rules that remember values
     * @param phase the words that such rules begin with
     * @param maps {@code map} and {@code geo} blocks by the names of the variables they make
     */
    Variables(
            SectionDraft memory,
            List<String> phase,
            Map<String, Directive> maps,
            Findings findings) {
        this.phase = phase;
        this.memory = memory;
        this.maps = maps;
        this.findings = findings;
    }

    /** Says that headers with underscores in their names have been let in, the others removed. */
    void readUnderscores() {
        underscores = true;
    }

    /** A variable whose rules, which set {@code txn.NAME}, are written if it is used. */
    void offer(String name, Runnable rules) {
        offered.put(name, rules);
    }

    /** The block that makes a variable, if one does. */
    Optional<Directive> map(String name) {
        return Optional.ofNullable(maps.get(name));
    }

    /** Tells of the maps in use that nginx would look at with a rewritten path or query. */
    void noticeMapsOfTarget() {
        maps.forEach(
                (name, map) -> {
                    if (remembered.contains("map " + name)
                            && OF_TARGET.matcher(map.text(0)).find()) {
                        findings.notice(
                                map.at(0),
                                "this map sees the request before any 'rewrite': to refuse a path, use 'location' or 'if'");
                    }
                });
    }

    /** A variable of the configuration ({@code set}). */
    void define(Word at, String name) throws Refusal {
        if (own.containsKey(name)) {
            return;
        }
        if (PLAIN.containsKey(name)
                || REMEMBERED.containsKey(name)
                || COMPOSED.containsKey(name)
                || name.equals("limit_rate")) {
            throw findings.refuse(
                    at,
                    "$%s cannot be set".formatted(name),
                    "choose another name; a query is changed by: rewrite ^(.*)$ $1?QUERY? break;");
        }
        // Where no 'set' is passed, such a variable is still what the request says.
        if (name.matches("(?:http|cookie|arg)_.+") && !maps.containsKey(name)) {
            memory.add(at, "http-request", "set-var(" + place(name) + ")", sample(at, name));
        }
        own.put(name, "var(" + place(name) + ")");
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
        if (defined != null && !maps.containsKey(name)) {
            return defined;
        }
        Directive map = maps.get(name);
        if (map != null) {
            String sample = "var(" + place(name) + ")";
            if (remembered.add("map " + name)) {
                new Maps(memory, phase, findings)
                        .write(map, place(name), new Text(this, Map.of()), own.keySet());
            }
            return sample;
        }
        Runnable rules = offered.get(name);
        if (rules != null) {
            if (remembered.add(name)) {
                rules.run();
            }
            return "var(txn." + name + ")";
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
            return header(at, name, dashed.substring(5));
        }
        if (name.startsWith("cookie_")) {
            return remember(
                    at,
                    name,
                    "req.fhdr_list(cookie),"
                            + first("[;,] *+", name.substring(7) + " *+= *+([^;]*)"));
        }
        if (name.startsWith("arg_")) {
            return "query," + first("&", name.substring(4) + "=([^&]*)");
        }
        throw findings.unknown(at, "variable", "$" + name, known());
    }

    /** A converter to the group of the first entry of a list that fits, in any case. */
    private static String first(String separator, String entry) {
        return "regsub('^(?:(?:.*?%s)??%s)?.*','\\1',i)".formatted(separator, entry);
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

    /** Where {@code underscores_in_headers} lets them in, they stand for dashes. */
    private String header(Word at, String name, String field) {
        boolean known = remembered.contains(name);
        String sample = remember(at, name, "req.fhdr(" + field + ",1)");
        if (!known && underscores && field.contains("-")) {
            String other = "req.fhdr(" + field.replace('-', '_') + ",1)";
            memory.add(at, "http-request", "set-var(txn." + name + ",ifnotset)", other);
        }
        return sample;
    }

    private String remember(Word at, String name, String sample) {
        if (remembered.add(name)) {
            memory.add(
                    at,
                    Stream.concat(phase.stream(), Stream.of("set-var(txn." + name + ")", sample))
                            .toList());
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
