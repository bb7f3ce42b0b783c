<?xml version="1.0"?>
<resource-agent name="Volume" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">A mount of the replicated volume that has the name of the resource. Create it with "aplomb volume create" or
"aplomb volume adopt". It knows every server, and makes the bare mount point immutable.</longdesc>
  <shortdesc lang="en">A mount of a replicated volume</shortdesc>
  <parameters>
    <parameter name="directory" required="1" unique="1">
      <longdesc lang="en">The mount point, an absolute path. It is created if it does not exist, and must be empty.</longdesc>
      <shortdesc lang="en">The mount point</shortdesc>
      <content type="string"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="60s"/>
    <action name="stop" timeout="120s"/>
    <action name="monitor" timeout="60s" interval="10s"/>
    <action name="meta-data" timeout="5s"/>
    <action name="validate-all" timeout="5s"/>
  </actions>
</resource-agent>
