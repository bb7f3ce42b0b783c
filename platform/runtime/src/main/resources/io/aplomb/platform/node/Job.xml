<?xml version="1.0"?>
<resource-agent name="Job" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">
Runs a command on a schedule, on the node that has the resource. A failed run causes an alert, and is not a failure of the resource.
  </longdesc>
  <shortdesc lang="en">Runs a command on a schedule</shortdesc>
  <parameters>
    <parameter name="command" unique="0" required="1">
      <longdesc lang="en">The command.</longdesc>
      <shortdesc lang="en">Command</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="schedule" unique="0" required="1">
      <longdesc lang="en">The five time fields of crontab(5).</longdesc>
      <shortdesc lang="en">Schedule</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="time_zone" unique="0" required="0">
      <longdesc lang="en">The zone of the schedule; UTC by default.</longdesc>
      <shortdesc lang="en">Time zone</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="time_limit" unique="0" required="0">
      <longdesc lang="en">The seconds after which a run is ended; 3600 by default.</longdesc>
      <shortdesc lang="en">Time limit</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="user" unique="0" required="0">
      <longdesc lang="en">As for aplomb:Process.</longdesc>
      <shortdesc lang="en">User</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="directory" unique="0" required="0">
      <longdesc lang="en">As for aplomb:Process.</longdesc>
      <shortdesc lang="en">Directory</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="environment" unique="0" required="0">
      <longdesc lang="en">As for aplomb:Process.</longdesc>
      <shortdesc lang="en">Environment</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="log" unique="0" required="0">
      <longdesc lang="en">As for aplomb:Process.</longdesc>
      <shortdesc lang="en">Log</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="outgoing" unique="0" required="0">
      <longdesc lang="en">The only destinations of the program: networks, ports, and refused ports as !PORT, separated by spaces. The first match decides. The program also gains no privileges through set-user-ID files. Needs a control group and eBPF.</longdesc>
      <shortdesc lang="en">Allowed destinations</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="denied_ports" unique="0" required="0">
      <longdesc lang="en">As for aplomb:Process.</longdesc>
      <shortdesc lang="en">Denied ports</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="port_rules" unique="0" required="0">
      <longdesc lang="en">As for aplomb:Process.</longdesc>
      <shortdesc lang="en">Replaced ports</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="oom_score_adj" unique="0" required="0">
      <longdesc lang="en">As for aplomb:Process.</longdesc>
      <shortdesc lang="en">Oom score adj</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="memory_max" unique="0" required="0">
      <longdesc lang="en">As for aplomb:Process.</longdesc>
      <shortdesc lang="en">Memory limit</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="cpu_quota" unique="0" required="0">
      <longdesc lang="en">As for aplomb:Process.</longdesc>
      <shortdesc lang="en">Processor limit</shortdesc>
      <content type="string"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="20s"/>
    <action name="stop" timeout="60s"/>
    <action name="monitor" depth="0" timeout="20s" interval="30s"/>
    <action name="meta-data" timeout="5s"/>
  </actions>
</resource-agent>
