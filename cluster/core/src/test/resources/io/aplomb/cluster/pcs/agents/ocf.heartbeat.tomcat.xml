<resource-agent name="tomcat" version="1.0">
<version>1.0</version>
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<parameters>
<parameter name="tomcat_name" unique="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="tomcat"/>
</parameter>
<parameter name="script_log" unique="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="/var/log/tomcat.log"/>
</parameter>
<parameter name="tomcat_stop_timeout" unique="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="integer" default=""/>
</parameter>
<parameter name="tomcat_suspend_trialcount" unique="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="integer" default=""/>
</parameter>
<parameter name="tomcat_user" unique="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="root"/>
</parameter>
<parameter name="statusurl" unique="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="http://127.0.0.1:8080"/>
</parameter>
<parameter name="max_stop_time" unique="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="integer" default=""/>
</parameter>
<parameter name="java_home" unique="0" required="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="java_opts" unique="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="catalina_home" unique="0" required="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="catalina_base" unique="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="catalina_out" unique="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="/logs/catalina.out"/>
</parameter>
<parameter name="catalina_pid" unique="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="force_systemd" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="0"/>
</parameter>
<parameter name="tomcat_start_script" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="tomcat_start_opts" unique="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="catalina_opts" unique="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="catalina_tmpdir" unique="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="catalina_rotate_log" unique="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="boolean" default="NO"/>
</parameter>
<parameter name="catalina_rotatetime" unique="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="integer" default="86400"/>
</parameter>
<parameter name="java_endorsed_dirs" unique="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="logging_config" unique="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="logging_manager" unique="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
</parameters>
<actions>
<action name="start" timeout="60s"/>
<action name="stop" timeout="120s"/>
<action name="status" timeout="60s"/>
<action name="monitor" depth="0" timeout="30s" interval="10s"/>
<action name="meta-data" timeout="5s"/>
<action name="validate-all" timeout="5s"/>
</actions>
</resource-agent>
