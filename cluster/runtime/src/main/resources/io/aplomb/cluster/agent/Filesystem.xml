<?xml version="1.0"?>
<resource-agent name="Filesystem" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">
Mounts and unmounts a file system with mount(8) and umount(8). Processes that block an unmount receive SIGTERM, and
SIGKILL two seconds later. Takes the main parameters of ocf:heartbeat:Filesystem.
  </longdesc>
  <shortdesc lang="en">Manages a mounted file system</shortdesc>
  <parameters>
    <parameter name="device" unique="0" required="1">
      <longdesc lang="en">The block device, LABEL=, UUID=, or a remote file system such as server:/export.</longdesc>
      <shortdesc lang="en">Device</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="directory" unique="1" required="1">
      <longdesc lang="en">The mount point; created if it does not exist.</longdesc>
      <shortdesc lang="en">Directory</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="fstype" unique="0" required="0">
      <longdesc lang="en">The file system type, such as ext4, xfs or nfs.</longdesc>
      <shortdesc lang="en">Type</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="options" unique="0" required="0">
      <longdesc lang="en">Options for mount(8).</longdesc>
      <shortdesc lang="en">Options</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="force_unmount" unique="0" required="0">
      <longdesc lang="en">Whether a stop kills the processes that use the file system.</longdesc>
      <shortdesc lang="en">Kill processes that use it</shortdesc>
      <content type="string" default="true"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="60s"/>
    <action name="stop" timeout="60s"/>
    <action name="monitor" depth="0" timeout="40s" interval="20s"/>
    <action name="monitor" depth="10" timeout="40s" interval="0"/>
    <action name="monitor" depth="20" timeout="40s" interval="0"/>
    <action name="validate-all" timeout="20s"/>
    <action name="meta-data" timeout="5s"/>
  </actions>
</resource-agent>
