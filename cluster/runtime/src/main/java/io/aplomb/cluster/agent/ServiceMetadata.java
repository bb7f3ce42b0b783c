package io.aplomb.cluster.agent;

import static io.aplomb.base.MarkupText.escape;

/** Generates OCF metadata XML for services, which have no parameters. */
final class ServiceMetadata {

    private ServiceMetadata() {}

    /**
     * Returns the metadata of a service, with Pacemaker's actions and timeouts.
     *
     * @param kind a description such as {@code systemd unit}
     */
    static String of(String name, String kind) {
        return """
        <?xml version="1.0"?>
        <resource-agent name="@NAME@" version="1.0">
          <version>1.1</version>
          <longdesc lang="en">@KIND@ @NAME@</longdesc>
          <shortdesc lang="en">@KIND@ @NAME@</shortdesc>
          <parameters/>
          <actions>
            <action name="start" timeout="100"/>
            <action name="stop" timeout="100"/>
            <action name="status" timeout="100"/>
            <action name="monitor" timeout="100" interval="60"/>
            <action name="meta-data" timeout="5"/>
          </actions>
        </resource-agent>
        """
                .replace("@NAME@", escape(name))
                .replace("@KIND@", kind);
    }
}
