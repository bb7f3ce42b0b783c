package io.aplomb.vip.model;

import org.jspecify.annotations.Nullable;

/**
 * Notification settings for the state changes of an instance or sync group. Scripts receive only
 * their configured arguments, except {@code any}, which receives four more: {@code INSTANCE} or
 * {@code GROUP}, the name, the state and the priority.
 *
 * @param any script run after the state-specific script
 * @param deletedAsState {@code notify_deleted}: report an instance removed by a reload as DELETED
 *     instead of FAULT
 * @param masterSeesLowerPriority script run when a master receives a lower-priority advert
 * @param mail whether to send e-mail, with the inheritance of {@code smtp_alert} resolved
 * @param priorityChanges whether to write priority changes to the FIFOs
 */
public record Notifications(
        @Nullable Script master,
        @Nullable Script backup,
        @Nullable Script fault,
        @Nullable Script stop,
        @Nullable Script deleted,
        @Nullable Script any,
        @Nullable Script masterSeesLowerPriority,
        boolean deletedAsState,
        boolean mail,
        boolean priorityChanges) {}
