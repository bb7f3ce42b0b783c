<?xml version="1.0"?>
<resource-agent name="Tomcat" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">
Runs one instance of Apache Tomcat, of several from one home, each with its own directory, port and route.
  </longdesc>
  <shortdesc lang="en">Manages an instance of Apache Tomcat</shortdesc>
  <parameters>
    <parameter name="home" unique="0" required="1">
      <longdesc lang="en">CATALINA_HOME: where Tomcat is. Several instances share it.</longdesc>
      <shortdesc lang="en">Home</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="base" unique="1" required="0">
      <longdesc lang="en">CATALINA_BASE: the directory of this instance. Made at the first start from the home's configuration, and yours to change from then on; without it, tomcat/RESOURCE in the state directory.</longdesc>
      <shortdesc lang="en">Base</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="address" unique="0" required="0">
      <longdesc lang="en">The address it listens on, where conf/server.xml says ${aplomb.address}.</longdesc>
      <shortdesc lang="en">Address</shortdesc>
      <content type="string" default="0.0.0.0"/>
    </parameter>
    <parameter name="port" unique="0" required="0">
      <longdesc lang="en">The port it listens on, where conf/server.xml says ${aplomb.port}; it is asked there whether it is well.</longdesc>
      <shortdesc lang="en">Port</shortdesc>
      <content type="integer" default="8080"/>
    </parameter>
    <parameter name="war" unique="0" required="0">
      <longdesc lang="en">An application, as an archive or a directory. Without it, those in the base's webapps are served.</longdesc>
      <shortdesc lang="en">Application</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="context" unique="0" required="0">
      <longdesc lang="en">The path of that application.</longdesc>
      <shortdesc lang="en">Path of the application</shortdesc>
      <content type="string" default="/"/>
    </parameter>
    <parameter name="health" unique="0" required="0">
      <longdesc lang="en">A path that answers with a status below 400 when it is well. A start waits for it; each monitor asks it. It should not need what other resources do, such as the database: their failures would restart Tomcat, too.</longdesc>
      <shortdesc lang="en">Health path</shortdesc>
      <content type="string" default="/"/>
    </parameter>
    <parameter name="route" unique="0" required="0">
      <longdesc lang="en">Its name in sessions, where conf/server.xml says jvmRoute="${jvmRoute}"; without it, the resource's name. A load balancer can bring visitors back by it.</longdesc>
      <shortdesc lang="en">Route</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="java_home" unique="0" required="0">
      <longdesc lang="en">The Java it runs on; without it, that of the cluster.</longdesc>
      <shortdesc lang="en">JAVA_HOME</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="java_opts" unique="0" required="0">
      <longdesc lang="en">Options of the Java machine; quotes keep blanks in one.</longdesc>
      <shortdesc lang="en">Java options</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="environment" unique="0" required="0">
      <longdesc lang="en">Variables, NAME=value, separated by blanks; quotes keep blanks in a value.</longdesc>
      <shortdesc lang="en">Environment</shortdesc>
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
    <parameter name="log" unique="0" required="0">
      <longdesc lang="en">What it prints is added to this file; without it, to agent-logs/RESOURCE.log in the state directory. One longer than 10 MiB at a start is put aside as FILE.1.</longdesc>
      <shortdesc lang="en">Log file</shortdesc>
      <content type="string"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="60s"/>
    <action name="stop" timeout="30s"/>
    <action name="monitor" depth="0" timeout="20s" interval="10s"/>
    <action name="validate-all" timeout="20s"/>
    <action name="meta-data" timeout="5s"/>
  </actions>
</resource-agent>
