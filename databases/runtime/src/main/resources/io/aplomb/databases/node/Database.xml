<?xml version="1.0"?>
<resource-agent name="Database" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">A member of a replicated database. Create it with "aplomb db create" or "aplomb db adopt". The set elects its
primary by log position, and the promoted role follows the result.</longdesc>
  <shortdesc lang="en">A member of a replicated database</shortdesc>
  <parameters>
    <parameter name="password">
      <longdesc lang="en">A reference to the secret that holds the replication password, which keeps it from being removed.</longdesc>
      <shortdesc lang="en">The replication password</shortdesc>
      <content type="string"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="60s"/>
    <action name="stop" timeout="150s"/>
    <action name="promote" timeout="60s"/>
    <action name="demote" timeout="60s"/>
    <action name="monitor" timeout="60s" interval="30s" role="Promoted"/>
    <action name="monitor" timeout="60s" interval="31s" role="Unpromoted"/>
    <action name="meta-data" timeout="5s"/>
    <action name="validate-all" timeout="5s"/>
  </actions>
</resource-agent>
