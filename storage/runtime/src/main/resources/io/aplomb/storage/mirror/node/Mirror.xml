<?xml version="1.0"?>
<resource-agent name="Mirror" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">An end of a one-way copy of a directory. Create it with "aplomb mirror create". The promoted role is on the
first node of the source.</longdesc>
  <shortdesc lang="en">An end of a one-way copy of a directory</shortdesc>
  <parameters/>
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
