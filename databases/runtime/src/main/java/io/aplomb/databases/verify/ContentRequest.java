package io.aplomb.databases.verify;

import io.aplomb.databases.server.Contents;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A call of a method of the {@link Contents} of another machine. A method may take longer than a
 * call between machines, so the request is repeated until its {@link Reply} is done. Immutable.
 *
 * @param session identifies the caller's connections to the server
 * @param sequence counts the calls of the session
 * @param text the method's cursor, range, row or mark
 * @param number its numeric argument
 */
public record ContentRequest(
        String set,
        String session,
        long sequence,
        Method method,
        String table,
        String text,
        long number) {
    /** The methods of {@link Contents}. The names are the values on the wire. */
    public enum Method {
        PREPARE,
        TABLES,
        CHUNK,
        SUMMARY,
        ROWS,
        ROW,
        MARK,
        HAS_REACHED,
        CLOCK,
        HOLD,
        RELEASE,
        KEEP_VERSIONS,
        CHECK_TABLE,
        CHECK_FILES,
        CLOSE
    }

    /** The state of a call. */
    public enum State {
        RUNNING,
        DONE,
        /** The method has thrown a {@link Contents.DamagedException}, whose message is the text. */
        DAMAGED
    }

    /** The result of a call, in the component that has the method's type, or else as a text. */
    public record Reply(
            State state,
            String text,
            List<Contents.Table> tables,
            Contents.@Nullable Chunk chunk,
            Contents.@Nullable Rows rows,
            Contents.@Nullable Checked checked) {
        static Reply of(State state, Object text) {
            return new Reply(state, text.toString(), List.of(), null, null, null);
        }
    }

    /** Calls the method. */
    Reply callOn(Contents contents) throws IOException, InterruptedException {
        Contents.Chunk range = new Contents.Chunk(table, text, "", false);
        return switch (method) {
            case PREPARE -> {
                contents.prepare();
                yield done("");
            }
            case TABLES -> new Reply(State.DONE, "", contents.tables(), null, null, null);
            case CHUNK ->
                    new Reply(
                            State.DONE,
                            "",
                            List.of(),
                            contents.chunk(table, text, Math.toIntExact(number)),
                            null,
                            null);
            case SUMMARY -> read(contents.summary(range));
            case ROWS -> read(contents.rows(range));
            case ROW -> done(contents.row(table, text));
            case MARK -> done(contents.mark());
            case HAS_REACHED -> done(contents.hasReached(text));
            case CLOCK -> done(contents.clockMs());
            case HOLD -> done(contents.hold(table, text, number));
            case RELEASE -> done(contents.release());
            case KEEP_VERSIONS -> {
                contents.keepVersions(table);
                yield done("");
            }
            case CHECK_TABLE -> checked(contents.checkTable(table));
            case CHECK_FILES -> checked(contents.checkFiles(number));
            case CLOSE -> done("");
        };
    }

    private static Reply done(Object text) {
        return Reply.of(State.DONE, text);
    }

    private static Reply read(Contents.Rows rows) {
        return new Reply(State.DONE, "", List.of(), null, rows, null);
    }

    private static Reply checked(Contents.Checked checked) {
        return new Reply(State.DONE, "", List.of(), null, null, checked);
    }
}
