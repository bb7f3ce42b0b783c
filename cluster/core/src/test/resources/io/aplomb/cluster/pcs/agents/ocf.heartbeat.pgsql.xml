<resource-agent name="pgsql" version="1.0">
<version>1.0</version>
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<parameters>
<parameter name="pgctl" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="/usr/bin/pg_ctl"/>
</parameter>
<parameter name="start_opt" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="ctl_opt" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="psql" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="/usr/bin/psql"/>
</parameter>
<parameter name="pgdata" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="/var/lib/pgsql/data"/>
</parameter>
<parameter name="pgdba" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="postgres"/>
</parameter>
<parameter name="pghost" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="pgport" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="integer" default="5432"/>
</parameter>
<parameter name="pglibs" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="/usr/lib"/>
</parameter>
<parameter name="monitor_user" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="monitor_password" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="monitor_sql" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="select now();"/>
</parameter>
<parameter name="config" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="/var/lib/pgsql/data/postgresql.conf"/>
</parameter>
<parameter name="pgdb" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="template1"/>
</parameter>
<parameter name="logfile" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="/dev/null"/>
</parameter>
<parameter name="socketdir" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="stop_escalate" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="integer" default="90"/>
</parameter>
<parameter name="rep_mode" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="none"/>
</parameter>
<parameter name="node_list" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="restore_command" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="archive_cleanup_command" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="recovery_end_command" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="master_ip" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="repuser" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="postgres"/>
</parameter>
<parameter name="primary_conninfo_opt" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="restart_on_promote" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="boolean" default="false"/>
</parameter>
<parameter name="replication_slot_name" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="tmpdir" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="/var/lib/pgsql/tmp"/>
</parameter>
<parameter name="xlog_check_count" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="integer" default="3"/>
</parameter>
<parameter name="crm_attr_timeout" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="integer" default="5"/>
</parameter>
<parameter name="stop_escalate_in_slave" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="integer" default="90"/>
</parameter>
<parameter name="check_wal_receiver" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="boolean" default="false"/>
</parameter>
</parameters>
<actions>
<action name="start" timeout="120s"/>
<action name="stop" timeout="120s"/>
<action name="status" timeout="60s"/>
<action name="monitor" depth="0" timeout="30s" interval="30s"/>
<action name="monitor" depth="0" timeout="30s" interval="29s" role="Promoted"/>
<action name="promote" timeout="120s"/>
<action name="demote" timeout="120s"/>
<action name="notify" timeout="90s"/>
<action name="meta-data" timeout="5s"/>
<action name="validate-all" timeout="5s"/>
<action name="methods" timeout="5s"/>
</actions>
</resource-agent>
