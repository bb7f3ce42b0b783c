<?xml version="1.0"?>
<resource-agent name="Drbd" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">A copy of the DRBD volume that has the name of the resource, in a promotable clone. Create it with "aplomb volume create"
or "aplomb volume adopt". The promoted instance is DRBD's primary. It mounts the file system, and serves it by NFS.</longdesc>
  <shortdesc lang="en">A copy of a DRBD volume</shortdesc>
  <parameters>
    <parameter name="device" required="1" unique="1">
      <longdesc lang="en">The replicated device, such as /dev/drbd0.</longdesc>
      <shortdesc lang="en">The device</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="directory" unique="1">
      <longdesc lang="en">The mount point, an absolute path. Without it, nothing is mounted.</longdesc>
      <shortdesc lang="en">The mount point</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="clients">
      <longdesc lang="en">The addresses and networks that may use the file system by NFS version 4, separated by commas.</longdesc>
      <shortdesc lang="en">The NFS clients</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="export_options">
      <longdesc lang="en">The options of exports(5). The agent adds sync, no_subtree_check and fsid=0.</longdesc>
      <shortdesc lang="en">The options of the export</shortdesc>
      <content type="string" default="rw,root_squash"/>
    </parameter>
    <parameter name="lease_time">
      <longdesc lang="en">The seconds after which a silent NFS client loses its locks, from 10 to 3600.</longdesc>
      <shortdesc lang="en">The NFS lease time</shortdesc>
      <content type="integer" default="20"/>
    </parameter>
    <parameter name="grace_time">
      <longdesc lang="en">The seconds for which a new server waits for clients to reclaim their locks. At least the lease time.</longdesc>
      <shortdesc lang="en">The NFS grace time</shortdesc>
      <content type="integer" default="45"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="90s"/>
    <action name="stop" timeout="90s"/>
    <action name="promote" timeout="120s"/>
    <action name="demote" timeout="90s"/>
    <action name="monitor" timeout="60s" interval="10s" role="Promoted"/>
    <action name="monitor" timeout="60s" interval="20s" role="Unpromoted"/>
    <action name="meta-data" timeout="5s"/>
    <action name="validate-all" timeout="5s"/>
  </actions>
</resource-agent>
