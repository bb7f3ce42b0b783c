package io.aplomb.lab.udpdemo;

import io.aplomb.host.process.ParentDeathWatcher;

/** Commands of this program that the demonstration starts; not for people. */
public final class DemoCommands {

    /** An application server: NAME ADDRESS:PORT. */
    public static final String SERVER = "demo-server";

    /** The play in a lab, where that can be made: FOLDER, and whether to end after it. */
    public static final String PLATFORM = "demo-platform";

    /** A virtual router on loopback addresses: NAME PRIORITY OWN PEER VIRTUAL PORT. */
    public static final String LOOPBACK_ROUTER = "demo-router";

    /** In the environment of a process that shall end when its input does. */
    public static final String TETHER = ParentDeathWatcher.VARIABLE;

    private DemoCommands() {}
}
