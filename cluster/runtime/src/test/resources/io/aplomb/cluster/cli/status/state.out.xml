<pacemaker-result api-version="2.25" request="crm_mon --output-as=xml">
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-1" name="node1" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="TIME"/>
    <last_change time="TIME" user="root" client="crmd" origin="node1"/>
    <nodes_configured number="2"/>
    <resources_configured number="7" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="false" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node1" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="true" is_dc="true" resources_running="3" type="member"/>
    <node name="node2" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
  </nodes>
  <resources>
    <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1" id="1" cached="true"/>
    </resource>
    <group id="g" number_resources="2" managed="true" disabled="false">
      <resource id="web" resource_agent="systemd:apache2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="true" failure_ignored="false" nodes_running_on="1">
        <node name="node2" id="2" cached="true"/>
      </resource>
      <resource id="x" resource_agent="ocf:pacemaker:Dummy" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </group>
    <clone id="c" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="d" resource_agent="ocf:pacemaker:Dummy" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1" id="1" cached="true"/>
      </resource>
      <resource id="d" resource_agent="ocf:pacemaker:Dummy" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2" id="2" cached="true"/>
      </resource>
    </clone>
    <clone id="p" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="s" resource_agent="ocf:pacemaker:Stateful" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1" id="1" cached="true"/>
      </resource>
      <resource id="s" resource_agent="ocf:pacemaker:Stateful" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
  </resources>
  <node_attributes>
    <node name="node1">
      <attribute name="master-s" value="10"/>
      <attribute name="zone" value="a"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node1">
      <resource_history id="vip" orphan="false" migration-threshold="1000000" fail-count="2" last-failure="TIME">
        <operation_history call="4" task="monitor" rc="7" rc_text="not running" interval="30000ms" last-rc-change="TIME" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="5" task="start" rc="0" rc_text="ok" last-rc-change="TIME" exec-time="42ms" queue-time="1ms"/>
        <operation_history call="6" task="monitor" rc="0" rc_text="ok" interval="30000ms" last-rc-change="TIME" exec-time="12ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="s" orphan="false" migration-threshold="1000000">
        <operation_history call="9" task="promote" rc="0" rc_text="ok" last-rc-change="TIME" exec-time="42ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="d" orphan="false" migration-threshold="1000000">
        <operation_history call="8" task="start" rc="0" rc_text="ok" last-rc-change="TIME" exec-time="42ms" queue-time="1ms"/>
      </resource_history>
    </node>
    <node name="node2">
      <resource_history id="d" orphan="false" migration-threshold="1000000">
        <operation_history call="8" task="start" rc="0" rc_text="ok" last-rc-change="TIME" exec-time="42ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="web" orphan="false" migration-threshold="1000000">
        <operation_history call="18" task="start" rc="5" rc_text="not installed" last-rc-change="TIME" exec-time="42ms" queue-time="1ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="vip_monitor_30000" node="node1" exitstatus="not running" exitreason="gone" exitcode="7" call="4" status="complete" last-rc-change="2026-11-21 08:48:20Z" queued="0" exec="0" interval="30000" task="monitor"/>
    <failure op_key="web_start_0" node="node2" exitstatus="not installed" exitreason="none" exitcode="5" call="18" status="Not installed" last-rc-change="2026-11-21 08:50:00Z" queued="1" exec="42" interval="0" task="start"/>
  </failures>
  <status code="0" message="OK"/>
</pacemaker-result>
