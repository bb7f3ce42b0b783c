package io.aplomb.databases.server;

import io.aplomb.databases.model.Engine;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The table {@code awkward}, which has every column type of an engine, with the values that a copy
 * is most likely to change. It has no key, so that no copy can be corrected row by row.
 */
public final class AwkwardValues {
    /** The number of its rows. A column with fewer values is null in the others. */
    public static final int ROWS = 6;

    /** Each line has a type and its values. */
    private static final String MYSQL_FAMILY =
            """
            FLOAT | 16777215 | 1.2345678 | 3.402823466e38 | 1.4e-45 | -0e0 | -1.17549435e-38
            FLOAT(12,4) | 1234567.891 | 0.0001
            FLOAT ZEROFILL | 1.2345678
            DOUBLE | 0.1e0 + 0.2e0 | 5e-324 | 1.7976931348623157e308 | -0e0 | 1e15 + 0.125
            DOUBLE(30,20) | 1e0 / 3e9
            DECIMAL(65,30) | -99999999999999999999999999999999999.999999999999999999999999999999 | 0.10
            TINYINT | -128
            SMALLINT ZEROFILL | 7
            MEDIUMINT | -8388608
            INT INVISIBLE | 5 | 0
            BIGINT | -9223372036854775808
            BIGINT UNSIGNED | 18446744073709551615
            BIT(1) | 0 | 1
            BIT(64) | ~0 | 0 | 0x0A095C00
            DATE | '2021-02-30' | '0000-00-00' | '2020-00-00' | '9999-12-31'
            DATETIME(6) | '2021-02-30 01:02:03.000001' | '0000-00-00'
            TIMESTAMP(6) NULL | FROM_UNIXTIME(1635640200.5) | FROM_UNIXTIME(1) | 0
            TIME(6) | '-838:59:59' | '-00:00:00.000001'
            YEAR | 0 | 2155 | '0'
            CHAR(9) CHARSET utf8mb4 | ' a ' | '' | 'NULL' | '.' | 0xF09F9880
            VARCHAR(40) CHARSET utf8mb4 | 0x000A0D091A5C27225C6E20 | 0x0D0A2E0A | 0xEDA080 | 0x5C
            VARCHAR(9) CHARSET utf8mb3 | 0xC3A9 | ''
            VARCHAR(9) CHARSET latin1 | 0x818DE9FF | 0x5C27 | ''
            VARCHAR(9) CHARSET cp932 | 0x8790 | 0x955C | 0xEEEF
            VARCHAR(9) CHARSET cp1250 | 0x81 | 0xE8
            VARCHAR(9) CHARSET ucs2 | 0xD800 | 0x0A5C | 0x0027
            VARCHAR(9) CHARSET utf32 | 0x0001F600
            BINARY(4) | 0x00 | 0x2720
            VARBINARY(9) | '' | 0xC35C | 0xFF000A | 'NULL'
            TINYTEXT | 'a'
            TEXT CHARSET utf8mb4 | CONCAT('x', CHAR(10), '-- Dump completed', CHAR(10), 'DELIMITER ;;')
            MEDIUMTEXT CHARSET latin1 | REPEAT(0xE927, 300000)
            LONGTEXT CHARSET utf8mb4 | REPEAT('a', 60000) | REPEAT('b', 60000)
            TINYBLOB | ''
            BLOB | 0x00
            MEDIUMBLOB | 0x5C
            LONGBLOB | NULL | NULL | REPEAT(0x000AFF5C, 300000)
            ENUM('b', '', '1') CHARSET utf8mb4 | 'invalid' | 2 | 3 | 1
            ENUM('a', 'b') CHARSET utf16 | 2 | 'invalid'
            SET('a', 'b', '1') | '' | 7 | 4
            JSON | '{"a": 1.0, "b": [1e300, 18446744073709551615, null]}' | 'null' | JSON_QUOTE(CHAR(10, 92, 39 USING utf8mb4))
            GEOMETRY | POINT(0.1e0 + 0.2e0, 5e-324) | ST_GeomFromText('POINT(1 2)', 3857)
            POINT | POINT(1, 2)
            LINESTRING | ST_GeomFromText('LINESTRING(0 0, 1 1)')
            POLYGON | ST_GeomFromText('POLYGON((0 0, 1 1, 1 0, 0 0))')
            MULTIPOINT | ST_GeomFromText('MULTIPOINT(0 0)')
            MULTILINESTRING | ST_GeomFromText('MULTILINESTRING((0 0, 1 1))')
            MULTIPOLYGON | ST_GeomFromText('MULTIPOLYGON(((0 0, 1 1, 1 0, 0 0)))')
            GEOMETRYCOLLECTION | ST_GeomFromText('GEOMETRYCOLLECTION(POINT(1 1))')
            DOUBLE AS (c0 / 3) STORED
            DOUBLE AS (c0 / 7) VIRTUAL
            """;

    private static final String MARIADB =
            """
            VARCHAR(9) CHARSET ascii | 0xE9
            TEXT COMPRESSED | REPEAT('c', 999)
            UUID | 'd17fe2e3-0997-11f2-b0ca-02fc00000001'
            INET4 | '0.0.0.1'
            INET6 | '::ffff:1.2.3.4' | '::'
            """;

    /** Most values inside these documents have a type or digits that their text lacks. */
    private static final String MYSQL =
            """
            JSON | JSON_ARRAY(1.10, 1.25, 5., 12345678901234567890.123456789, 0.9999999999999999e0, -0e0) | CAST(-1.50 AS JSON) | JSON_ARRAY(0x00FF, CAST(5 AS UNSIGNED), 2147483648)
            JSON | JSON_OBJECT('a', DATE'2020-01-02', '', TIME'-01:02:03.5', CHAR(34, 92, 42, 47, 63, 10, 0xC3A9 USING utf8mb4), JSON_ARRAY(JSON_OBJECT('b', TIMESTAMP'2020-01-02 01:02:03')))
            JSON | '{}' | '[[], {"a": [1, "2020-01-02"]}]' | '"NULL"' | JSON_ARRAY((SELECT t FROM JSON_TABLE('["2021-10-31 00:30:00.5"]', '$[0]' COLUMNS (t TIMESTAMP(6) PATH '$')) t))
            """;

    private static final String POSTGRESQL =
            """
            real | 16777215 | 1.2345678 | '1.4e-45' | '-0' | 'NaN' | '-Infinity'
            float8 | 0.1::float8 + 0.2 | '5e-324' | '1.7976931348623157e308' | '-0'
            numeric | 0.10 | 'NaN' | 1e-300 | repeat('9', 999)::numeric
            int2 | -32768
            int4 | 0
            int8 | 9223372036854775807
            oid | 4294967295
            money | '-92233720368547758.08' | 0.01
            bool | true | false
            "char" | 'a' | ''
            name | 'a b'
            char(4) | ' a' | ''
            varchar(9) | 'a ' | 'NULL' | chr(128512)
            text | chr(92) || 'N' | chr(10) || chr(92) || '.' || chr(10) | chr(13) || chr(10) || chr(9) | repeat('é', 600000)
            bytea | '' | decode('000a5cff', 'hex')
            date | '4713-01-02 BC' | 'infinity' | '2021-02-03'
            time | '24:00' | '00:00:00.000001'
            timetz | '01:02:03+15:59'
            timestamp | '294276-12-31 23:59:59.999999' | '-infinity'
            timestamptz | '1800-01-02 03:04:05+00' | '2021-10-31 00:30+00'
            interval | make_interval(days => -1, hours => 2) | make_interval(months => -1, days => -1, secs => -0.000001)
            bit(3) | B'001'
            varbit | B'' | B'10'
            uuid | 'd17fe2e3-0997-11f2-b0ca-02fc00000001'
            inet | '::ffff:1.2.3.4/100'
            cidr | '10/8'
            macaddr | '00:00:00:00:00:01'
            macaddr8 | '00:00:00:00:00:00:00:01'
            json | '{"a": 1,  "a": 1.0}' | 'null'
            jsonb | '{"a": 1.10}'
            jsonpath | '$.a[*] ? (@ > 1.0)'
            xml | 'a<b/>' | '<a> </a>'
            point | point(0.1::float8 + 0.2, 1)
            line | '{1,0.30000000000000004,0}'
            lseg | '[(0,0),(1,0.30000000000000004)]'
            box | '((0,0),(1,0.30000000000000004))'
            path | '[(0,0),(1,1)]' | '((0,0),(1,1))'
            polygon | '((0,0),(1,1),(1,0))'
            circle | '<(0,0),0.30000000000000004>'
            tsvector | 'a:1A b'
            tsquery | 'a & !b'
            pg_lsn | 'FFFFFFFF/1'
            pg_snapshot | '10:20:14'
            int4range | 'empty' | '(,)'
            int8range | '[1,2]'
            numrange | '(1.0,1.10]'
            daterange | '[2021-02-03,infinity]'
            tsrange | '[2021-02-03,)'
            tstzrange | '[1800-01-02 00:00+00,)'
            int4multirange | '{[1,2),[4,5)}'
            text[] | ARRAY[NULL, 'NULL', '', '{,}'] | '{}' | '[-1:0]={a,b}'
            real[] | '{{1.2345678},{-0}}'
            float8 GENERATED ALWAYS AS (c0 / 3::float8) STORED
            """;

    private final boolean postgresql;
    private final boolean mysql;
    private final List<List<String>> columns;

    public AwkwardValues(Engine engine) {
        postgresql = engine == Engine.POSTGRESQL;
        mysql = engine == Engine.MYSQL;
        String lines = postgresql ? POSTGRESQL : MYSQL_FAMILY + (mysql ? MYSQL : MARIADB);
        columns = lines.lines().map(line -> List.of(line.split(" \\| "))).toList();
    }

    /** Returns the statements that create and fill the table in the current database. */
    public List<String> statements() {
        List<String> statements = new ArrayList<>();
        if (!postgresql) {
            statements.add("SET @mode = @@sql_mode, sql_mode = 'ALLOW_INVALID_DATES'");
        }
        statements.add(
                IntStream.range(0, columns.size())
                        .mapToObj(i -> "c%d %s".formatted(i, columns.get(i).getFirst()))
                        .collect(Collectors.joining(", ", "CREATE TABLE awkward (id int, ", ")")));
        IntStream.rangeClosed(1, ROWS).mapToObj(this::insert).forEach(statements::add);
        if (!postgresql) {
            statements.add("SET sql_mode = @mode");
        }
        return statements;
    }

    private String insert(int row) {
        StringBuilder names = new StringBuilder("id");
        StringBuilder values = new StringBuilder(Integer.toString(row));
        for (int i = 0; i < columns.size(); i++) {
            if (row < columns.get(i).size()) {
                names.append(", c").append(i);
                values.append(", ").append(columns.get(i).get(row));
            }
        }
        return "INSERT INTO awkward (%s) VALUES (%s)".formatted(names, values);
    }

    /** Returns the query for a line about each value, which tells it from every other value. */
    public String query(String table) {
        return IntStream.range(0, columns.size())
                .mapToObj(i ->
                        "SELECT CONCAT('c%1$d ', id, ' ', %2$s) AS v FROM %3$s WHERE c%1$d IS NOT NULL"
                                .formatted(i, stored("c" + i, columns.get(i).getFirst()), table))
                .collect(Collectors.joining(" UNION ALL ", "", " ORDER BY 1"));
    }

    private String stored(String column, String type) {
        if (postgresql) {
            return "md5(record_send(ROW(%s)))".formatted(column);
        } else if (type.matches("(FLOAT|DOUBLE).*")) {
            return "CAST(%1$s AS DOUBLE), ' ', ATAN2(%1$s, -1) > 0".formatted(column);
        } else if (type.matches("(ENUM|SET|BIT).*")) {
            return "CAST(%s AS UNSIGNED)".formatted(column);
        } else if (type.equals("JSON") && mysql) {
            return "%1$s, ' ', (SELECT CONCAT_WS(' ', JSON_TYPE(%1$s), GROUP_CONCAT(JSON_TYPE(v) ORDER BY i)) FROM JSON_TABLE(JSON_MERGE_PRESERVE(IFNULL(%1$s->'$**[*]', '[]'), IFNULL(%1$s->'$**.*', '[]')), '$[*]' COLUMNS (i FOR ORDINALITY, v JSON PATH '$')) items)"
                    .formatted(column);
        } else if (type.startsWith("TIMESTAMP")) {
            return "IFNULL(UNIX_TIMESTAMP(%s), 'zero')".formatted(column);
        }
        return "LEFT(HEX(CAST(%1$s AS BINARY)), 24), ' ', MD5(CAST(%1$s AS BINARY))"
                .formatted(column);
    }
}
