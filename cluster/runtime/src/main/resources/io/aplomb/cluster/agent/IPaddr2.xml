<?xml version="1.0"?>
<resource-agent name="IPaddr2" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">
Adds an address to an interface through netlink, in about a millisecond, and announces it to the neighbours. Takes the
parameters of ocf:heartbeat:IPaddr2 and rejects those that it does not support (mac, lvs_support, network_namespace,
unique_clone_address).
  </longdesc>
  <shortdesc lang="en">Manages a virtual IPv4 or IPv6 address, without an external program</shortdesc>
  <parameters>
    <parameter name="ip" unique="1" required="1">
      <longdesc lang="en">The IPv4 or IPv6 address.</longdesc>
      <shortdesc lang="en">Address</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="nic" unique="0" required="0">
      <longdesc lang="en">The interface, or several separated by commas, of which the first with a carrier is used. Default: the one whose network contains the address.</longdesc>
      <shortdesc lang="en">Interface</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="cidr_netmask" unique="0" required="0">
      <longdesc lang="en">The prefix length (24) or a dotted netmask. Default: that of the network that contains the address.</longdesc>
      <shortdesc lang="en">Netmask</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="broadcast" unique="0" required="0">
      <longdesc lang="en">The broadcast address, or "-" for none. Default: the last address of the network.</longdesc>
      <shortdesc lang="en">Broadcast address</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="iflabel" unique="0" required="0">
      <longdesc lang="en">A label that is appended to the interface name. IPv4 only.</longdesc>
      <shortdesc lang="en">Label</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="arp_interval" unique="0" required="0">
      <longdesc lang="en">Milliseconds between announcements to the neighbours.</longdesc>
      <shortdesc lang="en">Announcement interval in ms</shortdesc>
      <content type="integer" default="200"/>
    </parameter>
    <parameter name="arp_count" unique="0" required="0">
      <longdesc lang="en">The number of announcements sent to the neighbours; 0 for none.</longdesc>
      <shortdesc lang="en">Announcements</shortdesc>
      <content type="integer" default="5"/>
    </parameter>
    <parameter name="arp_count_refresh" unique="0" required="0">
      <longdesc lang="en">The number of announcements sent whenever a monitor finds the address on this node.</longdesc>
      <shortdesc lang="en">Announcements of a monitor</shortdesc>
      <content type="integer" default="0"/>
    </parameter>
    <parameter name="noprefixroute" unique="0" required="0">
      <longdesc lang="en">Whether to stop the kernel from adding a route to the network of the address.</longdesc>
      <shortdesc lang="en">No prefix route</shortdesc>
      <content type="string" default="false"/>
    </parameter>
    <parameter name="preferred_lft" unique="0" required="0">
      <longdesc lang="en">Seconds after which the address is no longer chosen as a source address; 0 to never choose it. IPv6 only.</longdesc>
      <shortdesc lang="en">IPv6 preferred lifetime</shortdesc>
      <content type="string" default="forever"/>
    </parameter>
    <parameter name="drain_ms" unique="0" required="0">
      <longdesc lang="en">Milliseconds before a removal in which open TCP connections can finish, and new ones must wait.</longdesc>
      <shortdesc lang="en">Drain time in ms</shortdesc>
      <content type="integer" default="0"/>
    </parameter>
    <parameter name="move_command" unique="0" required="0">
      <longdesc lang="en">A shell command that runs before each start, and makes a provider route $ADDRESS to $MACHINE. It may refer to secrets.</longdesc>
      <shortdesc lang="en">Command that moves a provider's address</shortdesc>
      <content type="string" default=""/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="20s"/>
    <action name="stop" timeout="20s"/>
    <action name="monitor" depth="0" timeout="20s" interval="10s"/>
    <action name="validate-all" timeout="20s"/>
    <action name="meta-data" timeout="5s"/>
  </actions>
</resource-agent>
