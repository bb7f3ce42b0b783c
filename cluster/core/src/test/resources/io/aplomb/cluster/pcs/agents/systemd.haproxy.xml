<resource-agent name="haproxy" version="0.1">
<version>1.1</version>
<longdesc lang="en">description</longdesc>
<shortdesc lang="en">description</shortdesc>
<parameters/>
<actions>
<action name="start" timeout="100s"/>
<action name="stop" timeout="100s"/>
<action name="status" timeout="100s"/>
<action name="monitor" timeout="100s" interval="60s"/>
<action name="meta-data" timeout="5s"/>
</actions>
</resource-agent>
