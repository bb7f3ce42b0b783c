<?xml version="1.0"?>
<resource-agent name="VolumeExport" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">An NFS-Ganesha server that exports a replicated volume as /VOLUME, with NFS versions 3 and 4. Create it with
"aplomb volume export".</longdesc>
  <shortdesc lang="en">An NFS export of a replicated volume</shortdesc>
  <parameters>
    <parameter name="volume" required="1">
      <longdesc lang="en">The name of the volume.</longdesc>
      <shortdesc lang="en">The volume</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="clients" required="1">
      <longdesc lang="en">The addresses and networks that may read and write, separated by commas.</longdesc>
      <shortdesc lang="en">The clients</shortdesc>
      <content type="string"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="60s"/>
    <action name="stop" timeout="60s"/>
    <action name="monitor" timeout="60s" interval="5s"/>
    <action name="meta-data" timeout="5s"/>
    <action name="validate-all" timeout="5s"/>
  </actions>
</resource-agent>
