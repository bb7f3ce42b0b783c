<resource-agent name="ZFS" version="1.0">
<version>1.0</version>
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<parameters>
<parameter name="pool" unique="1" required="1">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="importargs" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="string" default=""/>
</parameter>
<parameter name="importforce" unique="0" required="0">
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<content type="boolean" default="true"/>
</parameter>
</parameters>
<actions>
<action name="start" timeout="60s"/>
<action name="stop" timeout="60s"/>
<action name="monitor" depth="0" timeout="30s" interval="5s"/>
<action name="validate-all" timeout="30s"/>
<action name="meta-data" timeout="5s"/>
</actions>
</resource-agent>
