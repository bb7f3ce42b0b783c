<resource-agent name="Stateful" version="1.0">
<version>1.0</version>
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<parameters>
<parameter name="state" unique="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default="/run/resource-agents/Stateful-Stateful.state"/>
</parameter>
</parameters>
<actions>
<action name="start" timeout="20s"/>
<action name="stop" timeout="20s"/>
<action name="promote" timeout="20s"/>
<action name="demote" timeout="20s"/>
<action name="monitor" depth="0" timeout="20s" interval="10s"/>
<action name="meta-data" timeout="5s"/>
<action name="validate-all" timeout="20s"/>
</actions>
</resource-agent>
