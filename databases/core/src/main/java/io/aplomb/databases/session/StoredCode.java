package io.aplomb.databases.session;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The code in a database through which an ordinary statement can change the state of a session:
 * functions, and their calls in views, defaults, constraints, operators and policies. Immutable.
 *
 * @param hidden a function that may create state which the server cannot list, or an empty string;
 *     no session of such a database moves
 * @param listable a function that may create state which it can list, or an empty string
 * @param foreignTables whether the database has foreign tables
 */
public record StoredCode(String hidden, String listable, boolean foreignTables) {
    /** The text that names a custom setting, or other state that the server cannot list. */
    private static final String HIDDEN =
            "set_config|setseed|dblink|u&\"|\\mload\\s+'"
                    + "|\\m(re)?set\\s+(session\\s+)?(seed\\M|[\\w\"]+\\s*\\.)"
                    // A text that begins with SET, and ends or has a placeholder within the name.
                    + "|['$;]\\s*(re)?set\\s+(session\\s+)?[\\w\"]*['$%]";

    /** The exceptions to {@link #HIDDEN}. */
    private static final String NOT_HIDDEN =
            // The name is constant and has no dot. The second form is that of pg_partman.
            "set_config\\s*\\(\\s*'+(?!seed')\\w+'+\\s*,"
                    + "|format\\('select set_config\\(%L[^']*',\\s*'(?!seed')\\w+'\\s*,";

    /** A SET that continues a text, which is a clause of UPDATE or ALTER if the code has those. */
    private static final String SET_CLAUSE =
            "([^;\\s]\\s*'|[^'\\s])\\s*\\|\\|\\s*e?'\\s*(re)?set\\s+'";

    private static final String LISTABLE =
            "set_config|advisory_lock|pg_settings|pg_temp|set_limit|query_to_xml"
                    + "|\\m(execute|temp|temporary|listen|hold|prepare|deallocate|discard|reset|ts_stat|ts_rewrite)\\M"
                    + "|(^|;|\\*/|--[^\\n]*|\\m(begin|then|else|loop))\\s*set\\M";

    /**
     * The extensions whose functions in C keep no state that a client depends on, other than in
     * settings. The calls of dblink are found by their name.
     */
    private static final String STATELESS =
            """
            {amcheck,autoinc,bloom,btree_gin,btree_gist,citext,cube,dblink,dict_int,dict_xsyn,earthdistance,
            file_fdw,fuzzystrmatch,hstore,insert_username,intarray,lo,ltree,moddatetime,pageinspect,
            pg_buffercache,pg_cron,pg_freespacemap,pg_prewarm,pg_repack,pg_stat_statements,pg_surgery,pg_trgm,
            pg_visibility,pg_walinspect,pgaudit,pgcrypto,pgrowlocks,pgstattuple,plperl,plpgsql,plpython3u,pltcl,
            postgis,postgis_raster,postgis_topology,postgres_fdw,refint,seg,sslinfo,tablefunc,tcn,
            tsm_system_rows,tsm_system_time,unaccent,uuid-ossp,vector,xml2}\
            """;

    /**
     * The query for the components. It needs a search path with only the system's schemas, and
     * PostgreSQL 13 or later. Objects below OID 16384 belong to the server. The verification calls
     * amcheck without its extension.
     */
    public static final String QUERY =
            """
            SELECT min(name) FILTER (WHERE code IS NULL OR code ~* %1$s
                AND regexp_replace(CASE WHEN code ~* '(update|alter) ' THEN regexp_replace(code, %2$s, '', 'gi')
                  ELSE code END, %3$s, '', 'gi') ~* %1$s) AS hidden,
              min(name) FILTER (WHERE code ~* %4$s) AS listable,
              EXISTS (SELECT FROM pg_foreign_table) AS has_foreign
            FROM (SELECT p.oid::regproc::text, CASE WHEN lanname IN ('sql', 'plpgsql', 'internal') THEN
                  CASE prosrc WHEN '' THEN pg_get_functiondef(p.oid) ELSE prosrc END
                  || ' ' || pg_get_function_arguments(p.oid) END
                FROM pg_proc p JOIN pg_language l ON l.oid = prolang
                WHERE p.oid >= 16384 AND NOT (lanname = 'c' AND probin = '$libdir/amcheck')
                  AND NOT (lanname = 'c' AND p.oid IN (
                        SELECT objid FROM pg_depend JOIN pg_extension e ON e.oid = refobjid
                        WHERE classid = 'pg_proc'::regclass AND refclassid = 'pg_extension'::regclass
                          AND deptype = 'e' AND extname = ANY (%5$s::name[])))
              UNION ALL SELECT oid::regproc::text, proname::text FROM pg_proc WHERE oid = ANY (ARRAY(
                SELECT (regexp_matches(tree, 'funcid ([0-9]+)', 'g'))[1]::oid FROM (
                  SELECT ev_action::text || ev_qual::text FROM pg_rewrite WHERE oid >= 16384
                  UNION ALL SELECT adbin::text FROM pg_attrdef
                  UNION ALL SELECT conbin::text FROM pg_constraint
                  UNION ALL SELECT tgqual::text FROM pg_trigger
                  UNION ALL SELECT typdefaultbin::text FROM pg_type WHERE oid >= 16384
                  UNION ALL SELECT 'funcid ' || oprcode::oid FROM pg_operator WHERE oid >= 16384
                  UNION ALL SELECT concat(polqual, polwithcheck) FROM pg_policy) t (tree)))
              OFFSET 0
              ) c (name, code)
            """
                    .formatted(
                            quote(HIDDEN),
                            quote(SET_CLAUSE),
                            quote(NOT_HIDDEN),
                            quote(LISTABLE),
                            quote(STATELESS));

    static final List<String> COLUMNS = List.of("hidden", "listable", "has_foreign");

    /** Reads the row of {@link #QUERY}, which has an empty string for NULL. */
    public static StoredCode of(UnaryOperator<String> row) {
        return new StoredCode(
                row.apply("hidden"), row.apply("listable"), row.apply("has_foreign").equals("t"));
    }

    /** Returns a sentence for the administrator, or empty if the code prevents no move. */
    public Optional<String> warning(String database) {
        if (!hidden.isEmpty()) {
            return Optional.of(
                    "A switchover or a failover closes the sessions of the database %s, because its function %s may create state that cannot be moved."
                            .formatted(database, hidden));
        }
        if (!listable.isEmpty()) {
            return Optional.of(
                    "A crash, but not a switchover, closes the sessions of the database %s, because its function %s may change their state."
                            .formatted(database, listable));
        }
        return Optional.empty();
    }

    /** Returns a constant that does not depend on standard_conforming_strings. */
    private static String quote(String pattern) {
        return "$p$" + pattern + "$p$";
    }
}
