package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.expr.value.CompiledRegex;
import io.aplomb.balancer.expr.value.RegexMatch;
import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.balancer.expr.value.Replacement;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.HttpAction.DeleteHeader;
import io.aplomb.balancer.model.HttpAction.ReplaceHeader;
import io.aplomb.balancer.state.names.ConfiguredNames;
import io.aplomb.http.Authority;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * Actions that edit header fields (manual 4.2 "http-request add-header" and following). They return
 * false for a failed rewrite: the head is full, or the text is not a valid field value.
 */
final class HeaderEdits {

    private HeaderEdits() {}

    static boolean add(HttpHead head, HttpAction.AddHeader action, FormatRenderer renderer) {
        return head.add(ConfiguredNames.field(action.name()), renderer.render(action.value()))
                && syncAuthority(head, action.name());
    }

    static boolean set(HttpHead head, HttpAction.SetHeader action, FormatRenderer renderer) {
        return head.set(ConfiguredNames.field(action.name()), renderer.render(action.value()))
                && syncAuthority(head, action.name());
    }

    static void delete(HttpHead head, DeleteHeader action) {
        if (action.match() == DeleteHeader.NameMatch.STR) {
            head.remove(ConfiguredNames.field(action.name()));
            return;
        }
        for (int i = head.fieldCount() - 1; i >= 0; i--) {
            if (nameMatches(head.name(i).toLowerCase(Locale.ROOT), action)) {
                head.removeAt(i);
            }
        }
    }

    private static boolean nameMatches(String name, DeleteHeader action) {
        String expected = action.name().toLowerCase(Locale.ROOT);
        CompiledRegex pattern = action.pattern();
        return switch (action.match()) {
            case STR -> name.equals(expected);
            case BEG -> name.startsWith(expected);
            case END -> name.endsWith(expected);
            case SUB -> name.contains(expected);
            case REG -> pattern != null && Regexes.search(pattern, name) != null;
        };
    }

    static boolean replace(HttpHead head, ReplaceHeader action, FormatRenderer renderer) {
        FieldName name = ConfiguredNames.field(action.name());
        for (int i = head.indexOf(name); i >= 0; i = head.indexOf(name, i + 1)) {
            String value = head.value(i);
            String edited =
                    action.eachValue()
                            ? replaceEach(value, action, renderer)
                            : replaceWhole(value, action, renderer);
            if (!edited.equals(value) && !head.setValueAt(i, edited)) {
                return false;
            }
        }
        return syncAuthority(head, action.name());
    }

    private static boolean syncAuthority(HttpHead head, String name) {
        return !name.equalsIgnoreCase("host") || Authority.syncWithHost(head);
    }

    /** Replaces the whole value if the pattern matches anywhere in its trimmed text. */
    private static String replaceWhole(
            String value, ReplaceHeader action, FormatRenderer renderer) {
        RegexMatch matcher = Regexes.search(action.pattern(), value.trim());
        return matcher != null
                ? Replacement.expand(matcher, renderer.render(action.replacement()))
                : value;
    }

    /**
     * Replaces each matching list element, including its surrounding whitespace, as HAProxy does.
     */
    private static String replaceEach(String value, ReplaceHeader action, FormatRenderer renderer) {
        StringJoiner out = new StringJoiner(",");
        for (String raw : ListValue.elements(value)) {
            String element = raw.strip();
            RegexMatch matcher = Regexes.search(action.pattern(), element);
            out.add(
                    matcher != null
                            ? Replacement.expand(matcher, renderer.render(action.replacement()))
                            : raw);
        }
        return out.toString();
    }
}
