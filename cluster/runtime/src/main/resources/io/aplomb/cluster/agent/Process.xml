<?xml version="1.0"?>
<resource-agent name="Process" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">
Starts a program in its own session, monitors it, and stops it together with its descendants. Its exit is detected
immediately.
  </longdesc>
  <shortdesc lang="en">Manages any program that runs in the foreground</shortdesc>
  <parameters>
    <parameter name="command" unique="0" required="1">
      <longdesc lang="en">The program and its arguments. A command that uses shell syntax (pipes, variables, redirections) is run by /bin/sh.</longdesc>
      <shortdesc lang="en">Command</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="health" unique="0" required="0">
      <longdesc lang="en">A command whose exit status 0 means that the program is healthy. A start waits for it to succeed, and every monitor runs it.</longdesc>
      <shortdesc lang="en">Health command</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="user" unique="0" required="0">
      <longdesc lang="en">The user that runs the program and the health command. Default: the user of the cluster daemon.</longdesc>
      <shortdesc lang="en">User</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="group" unique="0" required="0">
      <longdesc lang="en">The group to run as. Default: the primary group of the user.</longdesc>
      <shortdesc lang="en">Group</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="directory" unique="0" required="0">
      <longdesc lang="en">The working directory.</longdesc>
      <shortdesc lang="en">Directory</shortdesc>
      <content type="string" default="/"/>
    </parameter>
    <parameter name="environment" unique="0" required="0">
      <longdesc lang="en">Environment variables as NAME=value, separated by spaces. Quote a value that contains spaces.</longdesc>
      <shortdesc lang="en">Environment</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="log" unique="0" required="0">
      <longdesc lang="en">The file to which the output is appended. Default: agent-logs/RESOURCE.log in the state directory. A file larger than 10 MiB is renamed to FILE.1 at start.</longdesc>
      <shortdesc lang="en">Log file</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="pidfile" unique="1" required="0">
      <longdesc lang="en">A file to which the agent writes the process ID, for other programs to read.</longdesc>
      <shortdesc lang="en">PID file</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="stop_signal" unique="0" required="0">
      <longdesc lang="en">The signal that asks the program to terminate. After three quarters of the stop timeout, the program and its descendants are killed.</longdesc>
      <shortdesc lang="en">Stop signal</shortdesc>
      <content type="string" default="TERM"/>
    </parameter>
    <parameter name="outgoing" unique="0" required="0">
      <longdesc lang="en">The only destinations of the program: networks, ports, and refused ports as !PORT, separated by spaces. The first match decides. The program also gains no privileges through set-user-ID files. Needs a control group and eBPF.</longdesc>
      <shortdesc lang="en">Allowed destinations</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="denied_ports" unique="0" required="0">
      <longdesc lang="en">The ports that the program cannot bind, separated by spaces. Needs a control group and eBPF.</longdesc>
      <shortdesc lang="en">Denied ports</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="port_rules" unique="0" required="0">
      <longdesc lang="en">Rules for TCP, separated by spaces. With listen:A:B, the program gets port B when it binds A. With connect:A:B, it reaches port B of 127.0.0.1 when it connects to A. With any rule, its other ports accept only local connections. Needs a control group and eBPF.</longdesc>
      <shortdesc lang="en">Replaced ports</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="oom_score_adj" unique="0" required="0">
      <longdesc lang="en">From -1000 to 1000. When memory runs out, the kernel first kills the processes with higher values.</longdesc>
      <shortdesc lang="en">Out-of-memory order</shortdesc>
      <content type="integer"/>
    </parameter>
    <parameter name="memory_max" unique="0" required="0">
      <longdesc lang="en">The memory that all processes of the program may use together, such as 512M or 2G. Needs systemd.</longdesc>
      <shortdesc lang="en">Memory limit</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="cpu_quota" unique="0" required="0">
      <longdesc lang="en">The processor time that they may use; 100% is one processor. Needs systemd.</longdesc>
      <shortdesc lang="en">Processor limit</shortdesc>
      <content type="string"/>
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
