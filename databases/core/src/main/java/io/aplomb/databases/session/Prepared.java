package io.aplomb.databases.session;

import io.aplomb.databases.session.Codes.Backend;
import io.aplomb.databases.session.Codes.Frontend;
import org.jspecify.annotations.Nullable;

/** A statement that a Parse message has prepared. Not thread-safe. */
final class Prepared {
    private final String parseBody;
    private final SqlText sql;

    /** The first ParameterDescription and the first column types that the client was given. */
    private @Nullable String parameters;

    private @Nullable String columns;

    Prepared(String parseBody, SqlText sql) {
        this.parseBody = parseBody;
        this.sql = sql;
    }

    SqlText sql() {
        return sql;
    }

    Message parse() {
        return Message.of(Frontend.PARSE, parseBody);
    }

    int sizeBytes() {
        return parseBody.length();
    }

    /** Records a description that the client may keep. */
    void described(Message description) {
        if (description.type() == Backend.PARAMETER_DESCRIPTION && parameters == null) {
            parameters = description.body();
        } else if (description.type() == Backend.ROW_DESCRIPTION && columns == null) {
            columns = columnsOf(description);
        }
    }

    /**
     * Returns whether a reply of a new server agrees with what the client knows. After a change of
     * a table, the old server would have refused to run the statement.
     */
    boolean agreesWith(Message reply) {
        return switch (reply.type()) {
            case Backend.PARAMETER_DESCRIPTION ->
                    parameters == null || parameters.equals(reply.body());
            case Backend.ROW_DESCRIPTION -> columns == null || columns.equals(columnsOf(reply));
            default -> true;
        };
    }

    private static String columnsOf(Message description) {
        StringBuilder columns = new StringBuilder();
        for (int left = description.readInt16(); left > 0; left--) {
            // Of the fixed fields, only the type, its size and its modifier matter.
            columns.append(description.readString()).append(description.read(18), 6, 16);
        }
        return columns.toString();
    }
}
