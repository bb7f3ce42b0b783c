package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.expr.acl.ConditionParser;
import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.model.ErrorReplies.ErrorReply;
import io.aplomb.balancer.model.Reply;
import io.aplomb.base.Bytes;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parser for a response specification: {@code [status N] [content-type T] [BODY] [hdr NAME
 * FORMAT]...} (manual 4.2 "http-request return").
 */
final class ReplyReader {

    private static final int MIN_STATUS = 200;
    private static final int MAX_STATUS = 599;

    private static final List<String> PARAMETERS =
            List.of(
                    "status",
                    "content-type",
                    "default-errorfiles",
                    "errorfile",
                    "errorfiles",
                    "file",
                    "lf-file",
                    "string",
                    "lf-string",
                    "hdr");

    private final LoadContext load;
    private final ErrorDirectives errors;

    ReplyReader(LoadContext load, ErrorDirectives errors) {
        this.load = load;
        this.errors = errors;
    }

    /**
     * Parses a response, up to the condition.
     *
     * @param defaultBody the default body
     */
    Reply read(Line line, int defaultStatus, Reply.Body defaultBody, EvaluationStage point)
            throws InvalidLineException {
        ReplyDraft draft = new ReplyDraft(line, point, defaultStatus);
        while (line.hasNext() && !ConditionParser.isStart(line.peek())) {
            draft.parameter(line.take("a parameter"));
        }
        return draft.finish(defaultBody);
    }

    private final class ReplyDraft {
        private final Line line;
        private final EvaluationStage point;
        private int status;

        /**
         * Whether {@code status} was used, which implies no default body, unlike {@code
         * deny_status}.
         */
        private boolean bare;

        private @Nullable String contentType;
        private Reply.@Nullable Body body;
        private @Nullable ConfigToken bodyAt;
        private @Nullable ConfigToken groupName;
        private final List<Reply.Field> fields = new ArrayList<>();

        ReplyDraft(Line line, EvaluationStage point, int defaultStatus) {
            this.line = line;
            this.point = point;
            this.status = defaultStatus;
        }

        void parameter(ConfigToken token) throws InvalidLineException {
            switch (token.text()) {
                case "deny_status" -> status = status();
                case "status" -> {
                    status = status();
                    bare = true;
                }
                case "content-type" -> contentType = line.text("a content type");
                case "hdr" -> {
                    String name = line.text("a header name");
                    ConfigToken value = line.take("a value");
                    fields.add(
                            new Reply.Field(name, load.expressions().format(line, value, point)));
                }
                default -> body(token);
            }
        }

        private int status() throws InvalidLineException {
            return line.integer("a status", MIN_STATUS, MAX_STATUS);
        }

        private void body(ConfigToken token) throws InvalidLineException {
            if (body != null) {
                throw line.error(token, "the response has two bodies");
            }
            bodyAt = token;
            body =
                    switch (token.text()) {
                        case "default-errorfiles" -> new Reply.Body.DefaultErrors();
                        case "errorfile" -> raw(line.take("a file"));
                        case "errorfiles" -> {
                            // Looked up at the end, because the status may still follow.
                            groupName = line.take("an 'http-errors' section");
                            yield new Reply.Body.Empty();
                        }
                        case "file" ->
                                new Reply.Body.Fixed(load.paths().bytes(line, line.take("a file")));
                        case "string" ->
                                new Reply.Body.Fixed(Bytes.of(ByteStrings.of(line.text("a text"))));
                        case "lf-string" ->
                                new Reply.Body.Computed(
                                        load.expressions()
                                                .format(line, line.take("a log format"), point));
                        case "lf-file" -> computedFile(line.take("a file"));
                        default -> throw line.unknown(token, "response parameter", PARAMETERS);
                    };
        }

        private Reply.Body raw(ConfigToken path) throws InvalidLineException {
            return new Reply.Body.RawMessage(
                    path.is("/dev/null") ? Bytes.EMPTY : load.paths().bytes(line, path));
        }

        private Reply.Body computedFile(ConfigToken path) throws InvalidLineException {
            String text = ByteStrings.text(load.paths().bytes(line, path).toArray());
            return new Reply.Body.Computed(load.expressions().format(line, path, text, point));
        }

        private Reply.Body group(ConfigToken name) throws InvalidLineException {
            ErrorReply reply = errors.group(line, name).get(status);
            if (reply instanceof ErrorReply.Raw(Bytes message)) {
                return new Reply.Body.RawMessage(message);
            }
            line.warning(
                    name,
                    "http-errors '%s' has no status %d: the response has no body"
                            .formatted(name.text(), status),
                    "add an errorfile for it there");
            return new Reply.Body.Empty();
        }

        Reply finish(Reply.Body defaultBody) throws InvalidLineException {
            if (groupName != null) {
                body = group(groupName);
            }
            Reply.Body chosen =
                    body == null
                            ? (bare || !fields.isEmpty() ? new Reply.Body.Empty() : defaultBody)
                            : body;
            boolean payload =
                    chosen instanceof Reply.Body.Computed
                            || (chosen instanceof Reply.Body.Fixed(Bytes bytes)
                                    && bytes.length() > 0);
            if (payload && contentType == null && bodyAt != null) {
                throw line.error(
                        bodyAt,
                        "the response has a body and no content type",
                        "write before it: content-type text/plain");
            }
            if (chosen instanceof Reply.Body.DefaultErrors
                    && !ErrorDirectives.STATUSES.contains(status)) {
                line.warning(
                        line.keyword(),
                        "no error file can be given for status %d: its response has no body"
                                .formatted(status));
                chosen = new Reply.Body.Empty();
            }
            return new Reply(status, payload ? contentType : null, chosen, fields);
        }
    }
}
