<resource-agent name="Flag"/>
