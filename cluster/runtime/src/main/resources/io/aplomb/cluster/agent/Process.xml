<?xml version="1.0"?>
<resource-agent name="Process" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">
Starts a program in a session of its own, watches it, and ends it with all it started. Its death is noticed at once.
  </longdesc>
  <shortdesc lang="en">Manages any program that stays in the foreground</shortdesc>
  <parameters>
    <parameter name="command" unique="0" required="1">
      <longdesc lang="en">The program and its arguments. With anything that needs a shell (pipes, variables, redirections) it is run by /bin/sh.</longdesc>
      <shortdesc lang="en">Command</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="health" unique="0" required="0">
      <longdesc lang="en">A command whose exit status 0 means that the program is well. A start waits for it; each monitor asks it.</longdesc>
      <shortdesc lang="en">Health command</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="user" unique="0" required="0">
      <longdesc lang="en">The user it runs as; without it, that of the cluster.</longdesc>
      <shortdesc lang="en">User</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="group" unique="0" required="0">
      <longdesc lang="en">The group it runs as; without it, that of the user.</longdesc>
      <shortdesc lang="en">Group</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="directory" unique="0" required="0">
      <longdesc lang="en">The directory it works in.</longdesc>
      <shortdesc lang="en">Directory</shortdesc>
      <content type="string" default="/"/>
    </parameter>
    <parameter name="environment" unique="0" required="0">
      <longdesc lang="en">Variables, NAME=value, separated by blanks; quotes keep blanks in a value.</longdesc>
      <shortdesc lang="en">Environment</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="log" unique="0" required="0">
      <longdesc lang="en">What it prints is added to this file; without it, to agent-logs/RESOURCE.log in the state directory. One longer than 10 MiB at a start is put aside as FILE.1.</longdesc>
      <shortdesc lang="en">Log file</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="pidfile" unique="1" required="0">
      <longdesc lang="en">A file for the number of the process, for others to read.</longdesc>
      <shortdesc lang="en">Pid file</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="stop_signal" unique="0" required="0">
      <longdesc lang="en">The signal that asks it to end. After three quarters of the timeout of the stop, all it started is killed.</longdesc>
      <shortdesc lang="en">Stop signal</shortdesc>
      <content type="string" default="TERM"/>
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
