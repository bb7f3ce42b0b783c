package io.aplomb.daemon.console;

import io.aplomb.api.platform.Picture;
import io.aplomb.host.control.Captured;
import io.aplomb.host.rpc.AdminClient.NobodyThereException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The way to all machines of a platform. Any thread. */
interface PlatformLine {

    /**
     * How they stand.
     *
     * @return empty where there is no way: this machine is alone
     */
    Optional<Picture> picture() throws IOException;

    /**
     * What the processes of all machines have written down, one event a line.
     *
     * @return empty where there is no way
     */
    Optional<String> events() throws IOException;

    /** Asks a machine what its {@link Services} answer. */
    String ask(String machine, List<String> question) throws IOException;

    /**
     * Has a command of pcs carried out.
     *
     * @param author for the history
     * @throws NobodyThereException where there is no way
     */
    Captured.Answer pcs(List<String> words, String author) throws IOException;
}
