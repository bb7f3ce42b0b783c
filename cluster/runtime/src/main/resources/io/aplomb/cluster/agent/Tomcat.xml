<?xml version="1.0"?>
<resource-agent name="Tomcat" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">
Runs one instance of Apache Tomcat. Several instances can share one home, each with its own directory, port and route.
  </longdesc>
  <shortdesc lang="en">Manages an instance of Apache Tomcat</shortdesc>
  <parameters>
    <parameter name="home" unique="0" required="1">
      <longdesc lang="en">CATALINA_HOME: the Tomcat installation, which several instances can share.</longdesc>
      <shortdesc lang="en">Home</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="base" unique="1" required="0">
      <longdesc lang="en">CATALINA_BASE: the directory of this instance. It is created from the configuration in the home at the first start, and you may change it afterwards. Default: tomcat/RESOURCE in the state directory.</longdesc>
      <shortdesc lang="en">Base</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="address" unique="0" required="0">
      <longdesc lang="en">The listen address, substituted for ${aplomb.address} in conf/server.xml.</longdesc>
      <shortdesc lang="en">Address</shortdesc>
      <content type="string" default="0.0.0.0"/>
    </parameter>
    <parameter name="port" unique="0" required="0">
      <longdesc lang="en">The listen port, substituted for ${aplomb.port} in conf/server.xml. The health check also uses it.</longdesc>
      <shortdesc lang="en">Port</shortdesc>
      <content type="integer" default="8080"/>
    </parameter>
    <parameter name="war" unique="0" required="0">
      <longdesc lang="en">The application, as an archive or a directory. Default: the applications in the webapps directory of the base.</longdesc>
      <shortdesc lang="en">Application</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="allow_linking" unique="0" required="0">
      <longdesc lang="en">With true, Tomcat follows the symbolic links in the directory of that application.</longdesc>
      <shortdesc lang="en">Follow links</shortdesc>
      <content type="string" default="false"/>
    </parameter>
    <parameter name="context" unique="0" required="0">
      <longdesc lang="en">The context path of that application.</longdesc>
      <shortdesc lang="en">Context path</shortdesc>
      <content type="string" default="/"/>
    </parameter>
    <parameter name="health" unique="0" required="0">
      <longdesc lang="en">A path that returns a status below 400 when the instance is healthy. A start waits for it, and every monitor requests it. It should not depend on other resources, such as the database, because their failures would then restart Tomcat too.</longdesc>
      <shortdesc lang="en">Health path</shortdesc>
      <content type="string" default="/"/>
    </parameter>
    <parameter name="route" unique="0" required="0">
      <longdesc lang="en">The name of the instance in session IDs, substituted for ${jvmRoute} in conf/server.xml. A load balancer can use it for sticky sessions. Default: the resource name.</longdesc>
      <shortdesc lang="en">Route</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="java_home" unique="0" required="0">
      <longdesc lang="en">The Java installation to use. Default: that of the cluster daemon.</longdesc>
      <shortdesc lang="en">JAVA_HOME</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="java_opts" unique="0" required="0">
      <longdesc lang="en">JVM options. Quote an option that contains spaces.</longdesc>
      <shortdesc lang="en">Java options</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="environment" unique="0" required="0">
      <longdesc lang="en">Environment variables as NAME=value, separated by spaces. Quote a value that contains spaces.</longdesc>
      <shortdesc lang="en">Environment</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="user" unique="0" required="0">
      <longdesc lang="en">The user to run as. Default: the user of the cluster daemon.</longdesc>
      <shortdesc lang="en">User</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="group" unique="0" required="0">
      <longdesc lang="en">The group to run as. Default: the primary group of the user.</longdesc>
      <shortdesc lang="en">Group</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="log" unique="0" required="0">
      <longdesc lang="en">The file to which the output is appended. Default: agent-logs/RESOURCE.log in the state directory. A file larger than 10 MiB is renamed to FILE.1 at start.</longdesc>
      <shortdesc lang="en">Log file</shortdesc>
      <content type="string"/>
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
    <action name="start" timeout="60s"/>
    <action name="stop" timeout="30s"/>
    <action name="monitor" depth="0" timeout="20s" interval="10s"/>
    <action name="validate-all" timeout="20s"/>
    <action name="meta-data" timeout="5s"/>
  </actions>
</resource-agent>
