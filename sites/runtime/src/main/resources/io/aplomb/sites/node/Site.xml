<?xml version="1.0"?>
<resource-agent name="Site" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">Delays the start of a site's databases and application until the site knows whether it still has the ticket.
"aplomb site add" creates it.</longdesc>
  <shortdesc lang="en">The check of a site's ticket at startup</shortdesc>
  <parameters/>
  <actions>
    <action name="start" timeout="120s"/>
    <action name="stop" timeout="60s"/>
    <action name="monitor" timeout="60s" interval="300s"/>
    <action name="meta-data" timeout="5s"/>
    <action name="validate-all" timeout="5s"/>
  </actions>
</resource-agent>
