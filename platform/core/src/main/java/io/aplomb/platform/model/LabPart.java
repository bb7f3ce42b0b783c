package io.aplomb.platform.model;

import java.util.Locale;

/** A part of a platform file that a lab leaves out, unless it is asked to keep it. */
public enum LabPart {
    /** The backups, which then go to {@link #REPOSITORY}. */
    BACKUPS,

    /** The alerts, which then go to {@link #RECEIVER_PORT} of the lab's client. */
    ALERTS,
    /** The builds' access to the network, which is then that of the lab's computer. */
    NETWORK;

    /** The directory that all machines of the lab share for the backups. */
    public static final String REPOSITORY = "/srv/lab-backups";

    /** The name of the machine that a lab adds to those of the file. */
    public static final String CLIENT = "client";

    /** The port on which the client receives webhooks. */
    public static final int RECEIVER_PORT = 8025;

    /** Returns the key of the part in the platform file. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the file that each machine has if its lab keeps the part. */
    public String marker() {
        return "/etc/lab/keep-" + key();
    }
}
