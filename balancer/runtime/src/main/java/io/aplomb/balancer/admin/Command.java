package io.aplomb.balancer.admin;

import java.util.Arrays;
import java.util.List;

/** The runtime API commands, each with its keywords and its {@code help} line. */
enum Command {
    ABORT_SSL_CA(
            "abort ssl ca-file", "abort ssl ca-file <cafile>", "abort a transaction for a CA file"),
    ABORT_SSL_CERT(
            "abort ssl cert",
            "abort ssl cert <certfile>",
            "abort a transaction for a certificate file"),
    ABORT_SSL_CRL(
            "abort ssl crl-file",
            "abort ssl crl-file <crlfile>",
            "abort a transaction for a CRL file"),
    ACME_RENEW(
            "acme renew", "acme renew <certfile>", "renew a certificate using the ACME protocol"),
    ACME_STATUS("acme status", "acme status", "show status of certificates configured with ACME"),
    ADD_ACL("add acl", "add acl [@<ver>] <acl> <pattern>", "add an acl entry"),
    ADD_BACKEND("add backend", "add backend <bk> from <defaults>", "create a new backend"),
    ADD_MAP(
            "add map",
            "add map [@<ver>] <map> <key> <val>",
            "add a map entry (payload supported instead of key/val)"),
    ADD_SERVER("add server", "add server <bk>/<srv>", "create a new server"),
    ADD_SSL_CRT_LIST(
            "add ssl crt-list",
            "add ssl crt-list <list> <cert> [opts]*",
            "add to crt-list file <list> a line <cert> or a payload"),
    CLEAR_ACL("clear acl", "clear acl [@<ver>] <acl>", "clear the contents of this acl"),
    CLEAR_COUNTERS(
            "clear counters",
            "clear counters [all]",
            "clear max statistics counters (or all counters)"),
    CLEAR_MAP("clear map", "clear map [@<ver>] <map>", "clear the contents of this map"),
    CLEAR_TABLE(
            "clear table",
            "clear table <table> [<filter>]*",
            "remove an entry from a table (filter: data/key)"),
    COMMIT_ACL("commit acl", "commit acl @<ver> <acl>", "commit the ACL at this version"),
    COMMIT_MAP("commit map", "commit map @<ver> <map>", "commit the map at this version"),
    COMMIT_SSL_CA("commit ssl ca-file", "commit ssl ca-file <cafile>", "commit a CA file"),
    COMMIT_SSL_CERT("commit ssl cert", "commit ssl cert <certfile>", "commit a certificate file"),
    COMMIT_SSL_CRL("commit ssl crl-file", "commit ssl crl-file <crlfile>", "commit a CRL file"),
    DEBUG_LOOP("debug dev loop", "debug dev loop   [ms]", "loop this long"),
    DEL_ACL("del acl", "del acl <acl> [<key>|#<ref>]", "delete acl entries matching <key>"),
    DEL_BACKEND("del backend", "del backend <bk>", "remove an unpublished backend"),
    DEL_MAP("del map", "del map <map> [<key>|#<ref>]", "delete map entries matching <key>"),
    DEL_SERVER("del server", "del server <bk>/<srv>", "remove a dynamically added server"),
    DEL_SSL_CA("del ssl ca-file", "del ssl ca-file <cafile>", "delete an unused CA file"),
    DEL_SSL_CERT("del ssl cert", "del ssl cert <certfile>", "delete an unused certificate file"),
    DEL_SSL_CRL("del ssl crl-file", "del ssl crl-file <crlfile>", "delete an unused CRL file"),
    DEL_SSL_CRT_LIST(
            "del ssl crt-list",
            "del ssl crt-list <list> <cert[:line]>",
            "delete a line <cert> from crt-list file <list>"),
    DISABLE_AGENT("disable agent", "disable agent", "disable agent checks"),
    DISABLE_DYNAMIC_COOKIE(
            "disable dynamic-cookie backend",
            "disable dynamic-cookie backend <bk>",
            "disable dynamic cookies on a specific backend"),
    DISABLE_FRONTEND(
            "disable frontend",
            "disable frontend <frontend>",
            "temporarily disable specific frontend"),
    DISABLE_HEALTH("disable health", "disable health", "disable health checks"),
    DISABLE_SERVER(
            "disable server",
            "disable server (DEPRECATED)",
            "disable a server for maintenance (use 'set server' instead)"),
    ENABLE_AGENT("enable agent", "enable agent", "enable agent checks"),
    ENABLE_DYNAMIC_COOKIE(
            "enable dynamic-cookie backend",
            "enable dynamic-cookie backend <bk>",
            "enable dynamic cookies on a specific backend"),
    ENABLE_FRONTEND("enable frontend", "enable frontend <frontend>", "re-enable specific frontend"),
    ENABLE_HEALTH("enable health", "enable health", "enable health checks"),
    ENABLE_SERVER(
            "enable server",
            "enable server  (DEPRECATED)",
            "enable a disabled server (use 'set server' instead)"),
    EXPERIMENTAL_MODE(
            "experimental-mode",
            "experimental-mode [on|off]",
            "allow experimental commands in this session"),
    EXPERT_MODE("expert-mode", "expert-mode [on|off]", "allow expert commands in this session"),
    GET_ACL("get acl", "get acl <acl> <value>", "report the patterns matching a sample for an ACL"),
    GET_MAP(
            "get map",
            "get map <acl> <value>",
            "report the keys and values matching a sample for a map"),
    GET_VAR("get var", "get var <name>", "retrieve contents of a process-wide variable"),
    GET_WEIGHT("get weight", "get weight <bk>/<srv>", "report a server's current weight"),
    HTTP_CLIENT("httpclient", "httpclient <method> <URI>", "launch an HTTP request"),
    NEW_SSL_CA(
            "new ssl ca-file",
            "new ssl ca-file <cafile>",
            "create a new CA file to be used in a crt-list"),
    NEW_SSL_CERT(
            "new ssl cert",
            "new ssl cert <certfile>",
            "create a new certificate file to be used in a crt-list or a directory"),
    NEW_SSL_CRL(
            "new ssl crl-file",
            "new ssl crlfile <crlfile>",
            "create a new CRL file to be used in a crt-list"),
    OPERATOR("operator", "operator", "lower the level of the current CLI session to operator"),
    PREPARE_ACL(
            "prepare acl", "prepare acl <acl>", "prepare a new version for atomic ACL replacement"),
    PREPARE_MAP(
            "prepare map", "prepare map <acl>", "prepare a new version for atomic map replacement"),
    PUBLISH_BACKEND("publish backend", "publish backend <bk>", "let frontends choose a backend"),
    SET_DYNAMIC_COOKIE_KEY(
            "set dynamic-cookie-key backend",
            "set dynamic-cookie-key backend <bk> <k>",
            "change a backend secret key for dynamic cookies"),
    SET_MAP("set map", "set map <map> [<key>|#<ref>] <value>", "modify a map entry"),
    SET_MAXCONN_FRONTEND(
            "set maxconn frontend",
            "set maxconn frontend <frontend> <value>",
            "change a frontend's maxconn setting"),
    SET_MAXCONN_GLOBAL(
            "set maxconn global",
            "set maxconn global <value>",
            "change the per-process maxconn setting"),
    SET_MAXCONN_SERVER(
            "set maxconn server",
            "set maxconn server <bk>/<srv>",
            "change a server's maxconn setting"),
    SET_RATE_LIMIT(
            "set rate-limit", "set rate-limit <setting> <value>", "change a rate limiting value"),
    SET_SERVER(
            "set server",
            "set server <bk>/<srv> [opts]",
            "change a server's state, weight, address or ssl"),
    SET_SEVERITY_OUTPUT(
            "set severity-output",
            "set severity-output [none|number|string]",
            "set presence of severity level in feedback information"),
    SET_SSL_CA("set ssl ca-file", "set ssl ca-file <cafile> <payload>", "replace a CA file"),
    SET_SSL_CERT("set ssl cert", "set ssl cert <certfile> <payload>", "replace a certificate file"),
    SET_SSL_CRL("set ssl crl-file", "set ssl crl-file <crlfile> <payload>", "replace a CRL file"),
    SET_SSL_OCSP(
            "set ssl ocsp-response",
            "set ssl ocsp-response <resp|payload>",
            "update a certificate's OCSP Response from a base64-encode DER"),
    SET_SSL_TLS_KEY(
            "set ssl tls-key",
            "set ssl tls-key [id|file] <key>",
            "set the next TLS key for the <id> or <file> listener to <key>"),
    SET_TABLE(
            "set table",
            "set table <table> key <k> [data.* <v>]*",
            "update or create a table entry's data"),
    SET_TIMEOUT("set timeout", "set timeout [cli] <delay>", "change a timeout setting"),
    SET_VAR(
            "set var",
            "set var <name> [fmt|expr] {<fmt>|<expr>}",
            "set variable from an expression or a format"),
    SET_WEIGHT(
            "set weight",
            "set weight <bk>/<srv>  (DEPRECATED)",
            "change a server's weight (use 'set server' instead)"),
    SHOW_ACL(
            "show acl",
            "show acl [@<ver>] <acl>]",
            "report available acls or dump an acl's contents"),
    SHOW_ACTIVITY(
            "show activity", "show activity", "show processor time of threads and collectors"),
    SHOW_BACKEND("show backend", "show backend", "list backends in the current running config"),
    SHOW_CACHE("show cache", "show cache", "show cache status"),
    SHOW_CLI_LEVEL(
            "show cli level", "show cli level", "display the level of the current CLI session"),
    SHOW_CLI_SOCKETS("show cli sockets", "show cli sockets", "dump list of cli sockets"),
    SHOW_ENV("show env", "show env [var]", "dump environment variables known to the process"),
    SHOW_EVENTS("show events", "show events [<sink>] [-w] [-n]", "show event sink state"),
    SHOW_ERRORS(
            "show errors",
            "show errors [<px>] [request|response]",
            "report last request and/or response errors for each proxy"),
    SHOW_HEALTH(
            "show health",
            "show health",
            "report whether event loops answer and listeners are bound"),
    SHOW_INFO(
            "show info",
            "show info [desc|json|typed|float]*",
            "report information about the running process"),
    SHOW_MAP("show map", "show map [@ver] [map]", "report available maps or dump a map's contents"),
    SHOW_PEERS(
            "show peers",
            "show peers [dict|-] [section]",
            "dump some information about all the peers or this peers section"),
    SHOW_PROFILING(
            "show profiling",
            "show profiling [<what>|<#lines>|byaddr]*",
            "show profiling state (all,status,tasks,memory)"),
    SHOW_RESOLVERS(
            "show resolvers",
            "show resolvers [id]",
            "dumps counters from all resolvers section and associated name servers"),
    SHOW_SCHEMA("show schema json", "show schema json", "report schema used for stats"),
    SHOW_SERVERS_CONN(
            "show servers conn",
            "show servers conn [<backend>]",
            "dump server connections status (all or for a single backend)"),
    SHOW_SERVERS_STATE(
            "show servers state",
            "show servers state [<backend>]",
            "dump volatile server information (all or for a single backend)"),
    SHOW_SESS(
            "show sess",
            "show sess [id]",
            "report the list of current sessions or dump this exact session"),
    SHOW_SSL_CA(
            "show ssl ca-file",
            "show ssl ca-file [<cafile>[:<index>]]",
            "display the SSL CA files used in memory, or the details of a <cafile>, or a single"
                    + " certificate of index <index> of a CA file <cafile>"),
    SHOW_SSL_CERT(
            "show ssl cert",
            "show ssl cert [<certfile>]",
            "display the SSL certificates used in memory, or the details of a file"),
    SHOW_SSL_CRL(
            "show ssl crl-file",
            "show ssl crl-file [<crlfile[:<index>>]]",
            "display the SSL CRL files used in memory, or the details of a <crlfile>, or a single"
                    + " CRL of index <index> of CRL file <crlfile>"),
    SHOW_SSL_CRT_LIST(
            "show ssl crt-list",
            "show ssl crt-list [-n] [<list>]",
            "show the list of crt-lists or the content of a crt-list file <list>"),
    SHOW_SSL_OCSP(
            "show ssl ocsp-response",
            "show ssl ocsp-response [id]",
            "display the IDs of the OCSP responses used in memory, or the details of a single"
                    + " OCSP response"),
    SHOW_SSL_PROVIDERS("show ssl providers", "show ssl providers", "show loaded SSL providers"),
    SHOW_STARTUP_LOGS(
            "show startup-logs", "show startup-logs", "report logs emitted during startup"),
    SHOW_STAT(
            "show stat",
            "show stat [desc|json|no-maint|typed|up]*",
            "report counters for each proxy and server"),
    SHOW_TABLE(
            "show table",
            "show table <table> [<filter>]*",
            "report table usage stats or dump this table's contents (filter: data/key)"),
    SHOW_TASKS("show tasks", "show tasks", "show running tasks"),
    SHOW_THREADS("show threads", "show threads", "show some threads debugging information"),
    SHOW_TLS_KEYS(
            "show tls-keys",
            "show tls-keys [id|*]",
            "show tls keys references or dump tls ticket keys when id specified"),
    SHOW_VERSION("show version", "show version", "show version of the current process"),
    SHUTDOWN_FRONTEND(
            "shutdown frontend", "shutdown frontend <frontend>", "stop a specific frontend"),
    SHUTDOWN_SESSION("shutdown session", "shutdown session [id]", "kill a specific session"),
    SHUTDOWN_SESSIONS(
            "shutdown sessions server",
            "shutdown sessions server <bk>/<srv>",
            "kill sessions on a server"),
    UNPUBLISH_BACKEND(
            "unpublish backend",
            "unpublish backend <bk>",
            "keep frontends from choosing a backend"),
    USER("user", "user", "lower the level of the current CLI session to user"),
    HELP("help", "help [<command>]", "list matching or all commands"),
    PROMPT("prompt", "prompt", "toggle interactive mode with prompt"),
    QUIT("quit", "quit", "disconnect");

    private static final int USAGE_WIDTH = 40;

    private final List<String> keywords;
    private final String usage;
    private final String description;

    Command(String keywords, String usage, String description) {
        this.keywords = Arrays.asList(keywords.split(" "));
        this.usage = usage;
        this.description = description;
    }

    List<String> keywords() {
        return keywords;
    }

    boolean matches(List<String> line) {
        return line.size() >= keywords.size() && line.subList(0, keywords.size()).equals(keywords);
    }

    /** Returns whether the command requires {@code expert-mode on}. */
    boolean requiresExpertMode() {
        return this == HTTP_CLIENT || this == DEBUG_LOOP;
    }

    /** Returns whether {@code help} lists the command regardless of its argument. */
    boolean isAlwaysShown() {
        return compareTo(HELP) >= 0;
    }

    String helpLine() {
        String padding = " ".repeat(Math.max(0, USAGE_WIDTH - usage.length()));
        return "  " + usage + padding + ": " + description + "\n";
    }

    /** Returns whether the command accepts or prints patterns, table keys or variable values. */
    boolean handlesSamples() {
        return List.of("acl", "map", "table", "var").contains(keywords().getLast());
    }
}
