<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="12" num_updates="7" admin_epoch="0" cib-last-written="Sat Nov 21 10:00:00 2026" update-origin="node1" update-client="crmd" update-user="root" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config><cluster_property_set id="cib-bootstrap-options">
      <nvpair id="o1" name="cluster-name" value="mycluster"/>
      <nvpair id="o2" name="dc-version" value="2.1.5-1"/>
      <nvpair id="o3" name="cluster-infrastructure" value="corosync"/>
      <nvpair id="o4" name="stonith-enabled" value="false"/>
      <nvpair id="o5" name="have-watchdog" value="false"/>
    </cluster_property_set></crm_config>
    <nodes><node id="1" uname="node1"><instance_attributes id="n1a"><nvpair id="n1a1" name="zone" value="a"/></instance_attributes></node><node id="2" uname="node2"/></nodes>
    <resources>
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"><operations><op id="vm" name="monitor" interval="30s"/></operations></primitive>
      <group id="g"><primitive id="web" class="systemd" type="apache2"/><primitive id="x" class="ocf" provider="pacemaker" type="Dummy"/></group>
      <clone id="c"><primitive id="d" class="ocf" provider="pacemaker" type="Dummy"/></clone>
      <clone id="p"><meta_attributes id="pm"><nvpair id="pm1" name="promotable" value="true"/></meta_attributes><primitive id="s" class="ocf" provider="pacemaker" type="Stateful"/></clone>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="x">
      <transient_attributes id="1"><instance_attributes id="status-1"><nvpair id="status-1-f" name="fail-count-vip#monitor_30000" value="2"/><nvpair id="status-1-lf" name="last-failure-vip#monitor_30000" value="1795251600"/><nvpair id="s1m" name="master-s" value="10"/></instance_attributes></transient_attributes>
      <lrm id="1"><lrm_resources>
        <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm-debug-origin="x" crm_feature_set="3.16.1" transition-key="3:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" transition-magic="0:0;3:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1795251000" exec-time="42" queue-time="1" on_node="node1"/>
          <lrm_rsc_op id="vip_monitor_30000" operation_key="vip_monitor_30000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" transition-magic="0:0;3:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" call-id="6" rc-code="0" op-status="0" interval="30000" last-rc-change="1795251600" exec-time="12" queue-time="0" on_node="node1"/>
          <lrm_rsc_op id="vip_last_failure_0" operation_key="vip_monitor_30000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" transition-magic="0:7;3:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" exit-reason="gone" call-id="4" rc-code="7" op-status="0" interval="30000" last-rc-change="1795250900" exec-time="0" queue-time="0" on_node="node1"/>
        </lrm_resource>
        <lrm_resource id="s" class="ocf" provider="pacemaker" type="Stateful"><lrm_rsc_op id="s_last_0" operation_key="s_promote_0" operation="promote" crm_feature_set="3.16.1" transition-key="3:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" transition-magic="0:0;3:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1795251000" exec-time="42" queue-time="1" on_node="node1"/></lrm_resource>
        <lrm_resource id="d" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="d_last_0" operation_key="d_start_0" operation="start" crm_feature_set="3.16.1" transition-key="3:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" transition-magic="0:0;3:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1795251000" exec-time="42" queue-time="1" on_node="node1"/></lrm_resource>
      </lrm_resources></lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2"><lrm_resources>
        <lrm_resource id="d" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="d_last_0" operation_key="d_start_0" operation="start" crm_feature_set="3.16.1" transition-key="3:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" transition-magic="0:0;3:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1795251000" exec-time="42" queue-time="1" on_node="node2"/></lrm_resource>
        <lrm_resource id="web" class="systemd" type="apache2"><lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" crm_feature_set="3.16.1" transition-key="3:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" transition-magic="4:5;3:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" call-id="18" rc-code="5" op-status="7" interval="0" last-rc-change="1795251000" exec-time="42" queue-time="1" on_node="node2"/></lrm_resource>
      </lrm_resources></lrm>
    </node_state>
  </status>
</cib>
