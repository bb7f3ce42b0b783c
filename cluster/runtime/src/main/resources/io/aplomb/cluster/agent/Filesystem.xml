<?xml version="1.0"?>
<resource-agent name="Filesystem" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">
Mounts and unmounts by mount(8) and umount(8). Whoever keeps it from being unmounted is asked to end, and killed two
seconds later. It has the main parameters of ocf:heartbeat:Filesystem.
  </longdesc>
  <shortdesc lang="en">Manages a mounted file system</shortdesc>
  <parameters>
    <parameter name="device" unique="0" required="1">
      <longdesc lang="en">The block device, LABEL=, UUID=, or a remote file system such as server:/export.</longdesc>
      <shortdesc lang="en">Device</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="directory" unique="1" required="1">
      <longdesc lang="en">Where it is mounted; made if it is not there.</longdesc>
      <shortdesc lang="en">Directory</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="fstype" unique="0" required="0">
      <longdesc lang="en">The kind of file system, such as ext4, xfs, nfs.</longdesc>
      <shortdesc lang="en">Type</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="options" unique="0" required="0">
      <longdesc lang="en">Options of mount(8).</longdesc>
      <shortdesc lang="en">Options</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="force_unmount" unique="0" required="0">
      <longdesc lang="en">Whether processes that use it are ended at a stop.</longdesc>
      <shortdesc lang="en">End who uses it</shortdesc>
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
