package io.aplomb.daemon.console;

import io.aplomb.api.platform.Picture;
import io.aplomb.host.control.Captured;
import io.aplomb.host.rpc.AdminClient.NobodyThereException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Client that reaches all machines of a platform. Thread-safe. */
interface PlatformLine {

    /** Returns the status of all machines. @return empty if there is no daemon, so this machine is standalone */
    Optional<Picture> picture() throws IOException;

    /** Returns the recorded events of all machines, one per line. @return empty if there is no daemon */
    Optional<String> events() throws IOException;

    /** Sends a request to a machine's {@link Services} and returns the response. */
    String ask(String machine, List<String> question) throws IOException;

    /** Runs a pcs command. @param author the user name to record in the history @throws NobodyThereException if there is no daemon */
    Captured.Answer pcs(List<String> words, String author) throws IOException;
}
