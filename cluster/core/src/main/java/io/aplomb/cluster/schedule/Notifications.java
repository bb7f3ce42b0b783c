package io.aplomb.cluster.schedule;

import io.aplomb.cluster.rules.Scores;
import org.jspecify.annotations.Nullable;

/**
 * Plans the notify actions of clones with {@code notify=true}.
 *
 * <p>Source: Pacemaker Administration, "Clone notifications".
 */
final class Notifications {
    private static final String DONE = "notified";

    private final ActionFactory actions;

    Notifications(Cluster cluster) {
        this.actions = new ActionFactory(cluster);
    }

    /**
     * Creates the pseudo-actions around a task, or returns null if the clone has notifications
     * disabled.
     */
    @Nullable Notification createPseudoActions(
            Resource clone, String task, @Nullable Action action, @Nullable Action complete) {
        if (!clone.notify) {
            return null;
        }
        Notification notification = new Notification(task);
        if (action != null) {
            Action before = pseudoAction(clone, action, Task.NOTIFY, "pre", task);
            Action done = pseudoAction(clone, action, DONE, "confirmed-pre", task);
            before.runnable = true;
            done.runnable = true;
            Action.order(before, done, OrderingFlags.ORDERED);
            Action.order(done, action, OrderingFlags.ORDERED);
            notification.before = before;
            notification.beforeDone = done;
        }
        if (complete != null) {
            Action after = pseudoAction(clone, complete, Task.NOTIFY, "post", task);
            Action done = pseudoAction(clone, complete, DONE, "confirmed-post", task);
            after.priority = Scores.INFINITY;
            done.priority = Scores.INFINITY;
            after.runnable = complete.runnable;
            done.runnable = complete.runnable;
            Action.order(complete, after, OrderingFlags.FIRST_IMPLIES_THEN);
            Action.order(after, done, OrderingFlags.FIRST_IMPLIES_THEN);
            notification.after = after;
            notification.afterDone = done;
        }
        if (action != null && complete != null) {
            Action.order(notification.beforeDone, notification.after, OrderingFlags.ORDERED);
        }
        return notification;
    }

    private Action pseudoAction(
            Resource clone, Action about, String task, String type, String operation) {
        Action pseudoAction =
                actions.of(
                        clone,
                        Task.notifyKey(clone.id, type, about.task),
                        task,
                        null,
                        about.optional);
        pseudoAction.pseudo = true;
        pseudoAction.meta.put("notify_key_type", type);
        pseudoAction.meta.put("notify_key_operation", about.task);
        pseudoAction.meta.put(
                "notify_type", type.startsWith("confirmed-") ? type.substring(10) : type);
        pseudoAction.meta.put("notify_operation", operation);
        return pseudoAction;
    }

    /** Plans the notify actions of the instances, once their own actions are known. */
    void planNotify(Resource clone, @Nullable Notification notification) {
        if (notification == null) {
            return;
        }
        clone.eachPrimitive(instance -> collect(instance, notification));
        boolean needed = notification.anyInstancePerforms(notification.task);
        if (needed && notification.before != null && notification.beforeDone != null) {
            notification.before.optional = false;
            notification.beforeDone.optional = false;
        }
        if (needed && notification.after != null && notification.afterDone != null) {
            notification.after.optional = false;
            notification.afterDone.optional = false;
        }
        clone.eachPrimitive(instance -> notifyInstance(instance, notification));
    }

    /** Notifies the other instances that the instance on a fenced node has stopped. */
    void notifyOfFencing(Resource instance, Action fencing) {
        Notification notification = createPseudoActions(instance, Task.STOP, null, fencing);
        if (notification != null) {
            instance.top().eachPrimitive(each -> notifyInstance(each, notification));
        }
    }

    private static void collect(Primitive instance, Notification notification) {
        for (Action action : instance.actions) {
            if (action.optional || action.node == null) {
                continue;
            }
            boolean stoppedByFencing = action.is(Task.STOP) && action.node.unclean;
            if (stoppedByFencing || action.runnable) {
                notification.instanceCounts.merge(action.task, 1, Integer::sum);
            }
        }
    }

    private void notifyInstance(Primitive instance, Notification notification) {
        String task = notification.task;
        if (!task.equals(Task.STOP) && !notification.anyInstancePerforms(task)) {
            return;
        }
        boolean down = task.equals(Task.STOP) || task.equals(Task.DEMOTE);
        if (down && instance.role != Role.STOPPED) {
            notifyOfStopOrDemote(instance, notification);
        }
        if (!down && instance.nextRole != Role.STOPPED) {
            notifyOfStartOrPromote(instance, notification);
        }
    }

    private void notifyOfStopOrDemote(Primitive instance, Notification notification) {
        Action stop = first(instance, Task.STOP);
        for (Node node : instance.runningOn) {
            if (stop != null && stop.pseudo && node.unclean) {
                continue;
            }
            planNotify(instance, node, notification.before, notification.beforeDone);
            if (notification.task.equals(Task.DEMOTE) || stop == null || stop.optional) {
                planPostNotify(instance, node, notification);
            }
        }
    }

    private void notifyOfStartOrPromote(Primitive instance, Notification notification) {
        Node node = instance.assigned;
        if (node == null) {
            return;
        }
        Action start = first(instance, Task.START);
        if (!notification.task.equals(Task.START) || start == null || start.optional) {
            planNotify(instance, node, notification.before, notification.beforeDone);
        }
        planPostNotify(instance, node, notification);
    }

    static @Nullable Action first(Resource resource, String task) {
        for (Action action : resource.actions) {
            if (action.is(task)) {
                return action;
            }
        }
        return null;
    }

    private @Nullable Action planNotify(
            Primitive instance, Node node, @Nullable Action pseudoAction, @Nullable Action done) {
        if (pseudoAction == null || done == null || !node.online || !pseudoAction.runnable) {
            return null;
        }
        String type = pseudoAction.meta.getOrDefault("notify_type", "");
        String operation = pseudoAction.meta.getOrDefault("notify_operation", "");
        Action notify =
                actions.of(
                        instance,
                        Task.notifyKey(instance.id, type, operation),
                        pseudoAction.task,
                        node,
                        pseudoAction.optional);
        notify.meta.put("notify_type", type);
        notify.meta.put("notify_operation", operation);
        Action.order(pseudoAction, notify, OrderingFlags.ORDERED);
        Action.order(notify, done, OrderingFlags.ORDERED);
        return notify;
    }

    private void planPostNotify(Primitive instance, Node node, Notification notification) {
        Action notify = planNotify(instance, node, notification.after, notification.afterDone);
        if (notify != null) {
            notify.priority = Scores.INFINITY;
        }
        if (notification.afterDone == null) {
            return;
        }
        for (Action action : instance.actions) {
            if (action.intervalMs > 0 && !action.is(Task.CANCEL)) {
                Action.order(notification.afterDone, action, OrderingFlags.ORDERED);
            }
        }
    }
}
