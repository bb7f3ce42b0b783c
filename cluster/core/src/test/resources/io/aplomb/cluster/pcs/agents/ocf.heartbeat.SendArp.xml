<resource-agent name="SendArp" version="1.0">
<version>1.0</version>
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<parameters>
<parameter name="ip" unique="0" required="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="nic" unique="0" required="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="background" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="boolean" default="true"/>
</parameter>
</parameters>
<actions>
<action name="start" timeout="20s"/>
<action name="stop" timeout="20s"/>
<action name="monitor" depth="0" timeout="20s" interval="10s"/>
<action name="meta-data" timeout="5s"/>
<action name="validate-all" timeout="20s"/>
</actions>
</resource-agent>
