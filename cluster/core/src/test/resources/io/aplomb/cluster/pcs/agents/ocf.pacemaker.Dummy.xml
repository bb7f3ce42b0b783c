<resource-agent name="Dummy" version="2.1">
<version>1.1</version>
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<parameters>
<parameter name="state" unique-group="state">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="/var/run/Dummy-Dummy.state"/>
</parameter>
<parameter name="passwd" reloadable="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="fake" reloadable="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="dummy"/>
</parameter>
<parameter name="op_sleep" reloadable="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="0"/>
</parameter>
<parameter name="fail_start_on" reloadable="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="envfile" reloadable="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
</parameters>
<actions>
<action name="start" timeout="20s"/>
<action name="stop" timeout="20s"/>
<action name="monitor" timeout="20s" interval="10s" depth="0"/>
<action name="reload" timeout="20s"/>
<action name="reload-agent" timeout="20s"/>
<action name="migrate_to" timeout="20s"/>
<action name="migrate_from" timeout="20s"/>
<action name="validate-all" timeout="20s"/>
<action name="meta-data" timeout="5s"/>
</actions>
</resource-agent>
