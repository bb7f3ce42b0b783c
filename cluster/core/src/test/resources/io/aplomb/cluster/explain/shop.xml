<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-stonith" name="stonith-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2">
        <instance_attributes id="node2-attributes">
          <nvpair id="node2-standby" name="standby" value="on"/>
        </instance_attributes>
      </node>
      <node id="3" uname="node3"/>
      <node id="4" uname="node4"/>
    </nodes>
    <resources>
      <primitive id="fencing" class="stonith" type="fence_ipmilan"/>
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <meta_attributes id="vip-meta">
          <nvpair id="vip-stickiness" name="resource-stickiness" value="100"/>
        </meta_attributes>
      </primitive>
      <primitive id="web" class="ocf" provider="heartbeat" type="apache">
        <meta_attributes id="web-meta">
          <nvpair id="web-threshold" name="migration-threshold" value="3"/>
        </meta_attributes>
      </primitive>
      <primitive id="archive" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="archive-meta">
          <nvpair id="archive-target" name="target-role" value="Stopped"/>
        </meta_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="vip-prefers-node3" rsc="vip" node="node3" score="50"/>
      <rsc_location id="web-avoids-node3" rsc="web" node="node3" score="-INFINITY"/>
      <rsc_colocation id="web-with-vip" rsc="web" with-rsc="vip" score="INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-count" name="fail-count-web#monitor_10000" value="3"/>
          <nvpair id="status-1-last" name="last-failure-web#monitor_10000" value="1772366000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" transition-key="1:0:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;1:0:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1772366000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="3" uname="node3" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="4" uname="node4" in_ccm="false" crmd="offline" join="member" expected="member"/>
  </status>
</cib>
