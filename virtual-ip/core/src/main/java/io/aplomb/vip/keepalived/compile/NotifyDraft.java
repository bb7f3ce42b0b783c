package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.config.InvalidLineException;
import io.aplomb.vip.model.Notifications;
import io.aplomb.vip.model.Script;
import io.aplomb.vip.model.ScriptUser;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Parsed notification settings of an instance or sync group. */
final class NotifyDraft {

    /** Events that can each have a notify script. */
    enum Trigger {
        NOTIFY_MASTER,
        NOTIFY_BACKUP,
        NOTIFY_FAULT,
        NOTIFY_STOP,
        NOTIFY_DELETED,
        NOTIFY_MASTER_RX_LOWER_PRI,
        NOTIFY;

        String keyword() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Draft that has notification settings. */
    interface Owner {
        NotifyDraft notifications();
    }

    private final Map<Trigger, Script> scripts = new EnumMap<>(Trigger.class);
    private boolean deleted;
    private @Nullable Boolean mail;
    private @Nullable Boolean priorityChanges;

    static <D extends Owner> void register(Registry<D> registry) {
        List<Trigger> plain =
                List.of(
                        Trigger.NOTIFY_MASTER,
                        Trigger.NOTIFY_BACKUP,
                        Trigger.NOTIFY_FAULT,
                        Trigger.NOTIFY_STOP,
                        Trigger.NOTIFY);
        for (Trigger trigger : plain) {
            registry.on(
                    trigger.keyword(),
                    (line, draft) -> draft.notifications().script(line, trigger));
        }
        registry.on(
                "notify_deleted",
                (line, draft) -> {
                    draft.notifications().deleted = true;
                    if (line.hasNext()) {
                        draft.notifications().script(line, Trigger.NOTIFY_DELETED);
                    }
                });
        registry.on(
                "smtp_alert", (line, draft) -> draft.notifications().mail = line.booleanValue());
        registry.on(
                "notify_priority_changes",
                (line, draft) -> draft.notifications().priorityChanges = line.booleanValue());
    }

    void script(Line line, Trigger trigger) throws InvalidLineException {
        Script script = Scripts.withUser(line);
        if (scripts.putIfAbsent(trigger, script) != null) {
            throw line.invalid(
                    line.keyword(), "'%s' is specified twice".formatted(line.keyword().text()));
        }
    }

    Map<Trigger, Script> scripts() {
        return scripts;
    }

    Notifications build(@Nullable ScriptUser user, boolean mailDefault, boolean changesDefault) {
        return new Notifications(
                script(Trigger.NOTIFY_MASTER, user),
                script(Trigger.NOTIFY_BACKUP, user),
                script(Trigger.NOTIFY_FAULT, user),
                script(Trigger.NOTIFY_STOP, user),
                script(Trigger.NOTIFY_DELETED, user),
                script(Trigger.NOTIFY, user),
                script(Trigger.NOTIFY_MASTER_RX_LOWER_PRI, user),
                deleted,
                Objects.requireNonNullElse(mail, mailDefault),
                Objects.requireNonNullElse(priorityChanges, changesDefault));
    }

    private @Nullable Script script(Trigger trigger, @Nullable ScriptUser user) {
        return Scripts.withDefaultUser(scripts.get(trigger), user);
    }
}
