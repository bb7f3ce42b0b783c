package io.aplomb.databases.dump;

/**
 * The query for the values inside MySQL's JSON that its text does not restore. Pure.
 *
 * <p>A date would become a string, and a DECIMAL a DOUBLE. The parser also rounds about one DOUBLE
 * in ten differently. The query walks the document, and returns further arguments for {@code
 * JSON_REPLACE}: a comma, a path, a comma and a literal for each such value.
 */
final class JsonCorrections {
    /** The result for a column that is null. */
    static final String NULL = "NULL";

    /** The literal of a value that SQL cannot write, such as that of a BIT column. */
    static final String IMPOSSIBLE = "?";

    /** The recursion would cut a longer path. */
    private static final int MAX_PATH_CHARACTERS = 4_000;

    private JsonCorrections() {}

    /**
     * Returns the expression for a column, given its quoted name. MySQL 5.7 has no recursion, and
     * can only tell whether the text changes a value.
     */
    static String of(String column) {
        return """
        IF(%1$s IS NULL, '%2$s', COALESCE(/*!80014 (
        WITH RECURSIVE node (path, v) AS (
          SELECT CAST('$' AS CHAR(%4$d) CHARSET utf8mb4), %1$s
          UNION ALL
          SELECT CONCAT(path, IF(JSON_TYPE(v) = 'ARRAY', CONCAT('[', i - 1, ']'), CONCAT('.', item))),
            IF(JSON_TYPE(v) = 'ARRAY', item, JSON_EXTRACT(v, CONCAT('$.', item)))
          FROM node, JSON_TABLE(IF(JSON_TYPE(v) = 'ARRAY', v, JSON_KEYS(v)), '$[*]'
            COLUMNS (i FOR ORDINALITY, item JSON PATH '$')) items
          WHERE JSON_TYPE(v) IN ('ARRAY', 'OBJECT'))
        SELECT IFNULL(GROUP_CONCAT(',_utf8mb4 0x', HEX(path), ',', CASE
            WHEN CHAR_LENGTH(path) = %4$d THEN '%3$s'
            WHEN JSON_TYPE(v) = 'DECIMAL' THEN CONCAT(v, IF(LOCATE('.', v), '', '.'))
            WHEN JSON_TYPE(v) = 'DOUBLE' THEN CONCAT(v, IF(LOCATE('e', v), '', 'e0'))
            WHEN JSON_TYPE(v) = 'INTEGER' THEN CONCAT('CAST(', v, ' AS SIGNED)')
            WHEN JSON_TYPE(v) = 'UNSIGNED INTEGER' THEN CONCAT('CAST(', v, ' AS UNSIGNED)')
            WHEN JSON_TYPE(v) = 'DATE' THEN CONCAT('CAST(', v, ' AS DATE)')
            WHEN JSON_TYPE(v) = 'TIME' THEN CONCAT('CAST(', v, ' AS TIME(6))')
            WHEN JSON_TYPE(v) = 'DATETIME' THEN CONCAT('CAST(', v, ' AS DATETIME(6))')
            WHEN JSON_TYPE(v) = 'TIMESTAMP' THEN CONCAT('(SELECT t FROM JSON_TABLE(JSON_ARRAY(', v,
              '), "$[0]" COLUMNS (t TIMESTAMP(6) PATH "$")) t)')
            WHEN JSON_UNQUOTE(v) LIKE 'base64:type15:%%'
              THEN CONCAT('X', QUOTE(HEX(FROM_BASE64(SUBSTRING(JSON_UNQUOTE(v), 15)))))
            ELSE '%3$s' END SEPARATOR ''), '')
        FROM node
        WHERE JSON_TYPE(v) NOT IN ('ARRAY', 'OBJECT', 'STRING', 'BOOLEAN', 'NULL')
          AND (JSON_TYPE(v) <> JSON_TYPE(CAST(CAST(v AS CHAR) AS JSON)) OR v <> CAST(CAST(v AS CHAR) AS JSON))
        ), */ IF(%1$s = CAST(CAST(%1$s AS CHAR) AS JSON), '', '%3$s')))\
        """
                .formatted(column, NULL, IMPOSSIBLE, MAX_PATH_CHARACTERS);
    }
}
