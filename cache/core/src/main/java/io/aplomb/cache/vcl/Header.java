package io.aplomb.cache.vcl;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A value of type HEADER: a field of one of a task's messages. */
record Header(Function<Task, HttpHead> message, FieldName name) {
    static @Nullable String first(HttpHead head, FieldName name) {
        int index = head.indexOf(name);
        return index < 0 ? null : head.value(index);
    }

    /** Returns the values of all fields with a name, joined by a separator. */
    static String joined(HttpHead head, FieldName name, String separator) {
        StringJoiner all = new StringJoiner(separator);
        for (int i = head.indexOf(name); i >= 0; i = head.indexOf(name, i + 1)) {
            all.add(head.value(i));
        }
        return all.toString();
    }

    static void set(HttpHead head, FieldName name, String value) {
        if (!head.set(name, value.strip())) {
            throw new VclFailure(
                    "cannot set "
                            + name
                            + ": the value has a control character, or the head would exceed "
                            + head.maxEncodedBytes()
                            + " bytes (http_req_size, http_resp_size)");
        }
    }

    static void collect(HttpHead head, FieldName name, String separator) {
        if (head.count(name) > 1) {
            set(head, name, joined(head, name, separator));
        }
    }

    void collect(Task task, String separator) {
        collect(message.apply(task), name, separator);
    }
}
