<?xml version="1.0"?>
<resource-agent name="IPaddr2" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">
Puts an address on an interface by netlink, in about a millisecond, and tells the neighbours. It has the parameters
of ocf:heartbeat:IPaddr2; what of those it does not do (mac, lvs_support, network_namespace, unique_clone_address)
it refuses.
  </longdesc>
  <shortdesc lang="en">Manages a virtual IPv4 or IPv6 address, without a program</shortdesc>
  <parameters>
    <parameter name="ip" unique="1" required="1">
      <longdesc lang="en">The IPv4 or IPv6 address.</longdesc>
      <shortdesc lang="en">Address</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="nic" unique="0" required="0">
      <longdesc lang="en">The interface; without it, the one that has a network with the address.</longdesc>
      <shortdesc lang="en">Interface</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="cidr_netmask" unique="0" required="0">
      <longdesc lang="en">Length of the prefix (24) or a dotted netmask; without it, that of the network the address is in.</longdesc>
      <shortdesc lang="en">Netmask</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="broadcast" unique="0" required="0">
      <longdesc lang="en">The broadcast address; "-" for none. Without it, the last of the network.</longdesc>
      <shortdesc lang="en">Broadcast address</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="iflabel" unique="0" required="0">
      <longdesc lang="en">A label behind the name of the interface, of IPv4 only.</longdesc>
      <shortdesc lang="en">Label</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="arp_interval" unique="0" required="0">
      <longdesc lang="en">Milliseconds between announcements to the neighbours.</longdesc>
      <shortdesc lang="en">Announcement interval in ms</shortdesc>
      <content type="integer" default="200"/>
    </parameter>
    <parameter name="arp_count" unique="0" required="0">
      <longdesc lang="en">How often the neighbours are told; 0 for never.</longdesc>
      <shortdesc lang="en">Announcements</shortdesc>
      <content type="integer" default="5"/>
    </parameter>
    <parameter name="arp_count_refresh" unique="0" required="0">
      <longdesc lang="en">Other than 0: the neighbours are told again and again as long as the address is here.</longdesc>
      <shortdesc lang="en">Announce for ever</shortdesc>
      <content type="integer" default="0"/>
    </parameter>
    <parameter name="noprefixroute" unique="0" required="0">
      <longdesc lang="en">Whether the kernel is to make no route to the network of the address.</longdesc>
      <shortdesc lang="en">No prefix route</shortdesc>
      <content type="string" default="false"/>
    </parameter>
    <parameter name="preferred_lft" unique="0" required="0">
      <longdesc lang="en">Seconds after which the address is no longer chosen as a source; 0 for never chosen. Of IPv6 only.</longdesc>
      <shortdesc lang="en">IPv6 preferred lifetime</shortdesc>
      <content type="string" default="forever"/>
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
