<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="10" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1"/>
      <node id="2" uname="n2"/>
      <node id="3" uname="n3"/>
    </nodes>
    <resources>
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="vip-instance_attributes">
          <nvpair id="vip-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
          <nvpair id="vip-instance_attributes-ip" name="ip" value="192.168.1.100"/>
        </instance_attributes>
        <meta_attributes id="vip-meta_attributes">
          <nvpair id="vip-meta_attributes-priority" name="priority" value="10"/>
        </meta_attributes>
        <utilization id="vip-utilization">
          <nvpair id="vip-utilization-cpu" name="cpu" value="2"/>
          <nvpair id="vip-utilization-memory" name="memory" value="100"/>
        </utilization>
        <operations>
          <op id="vip-monitor-interval-30s" name="monitor" interval="30s" timeout="20s"/>
          <op id="vip-start-interval-0s" name="start" interval="0s" timeout="20s"/>
          <op id="vip-stop-interval-0s" name="stop" interval="0s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="web" class="ocf" provider="pacemaker" type="Dummy" description="a web server">
        <operations>
          <op id="web-monitor-interval-10s" name="monitor" interval="10s"/>
          <op id="web-monitor-interval-20s" name="monitor" interval="20s" role="Started" enabled="false" on-fail="block">
            <instance_attributes id="web-monitor-interval-20s-instance_attributes">
              <nvpair id="web-monitor-interval-20s-instance_attributes-OCF_CHECK_LEVEL" name="OCF_CHECK_LEVEL" value="10"/>
            </instance_attributes>
          </op>
        </operations>
      </primitive>
      <group id="G">
        <primitive id="g1" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="g1-monitor-interval-10s" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="g2" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="g2-monitor-interval-10s" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <meta_attributes id="G-meta_attributes">
          <nvpair id="G-meta_attributes-target-role" name="target-role" value="Stopped"/>
        </meta_attributes>
      </group>
      <group id="single">
        <primitive id="s1" class="ocf" provider="pacemaker" type="Dummy"/>
      </group>
      <clone id="C">
        <primitive id="c1" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="c1-monitor-interval-10s" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <meta_attributes id="C-meta_attributes">
          <nvpair id="C-meta_attributes-interleave" name="interleave" value="true"/>
        </meta_attributes>
      </clone>
      <clone id="P">
        <meta_attributes id="P-meta_attributes">
          <nvpair id="P-meta_attributes-promotable" name="promotable" value="true"/>
          <nvpair id="P-meta_attributes-promoted-max" name="promoted-max" value="1"/>
        </meta_attributes>
        <primitive id="p1" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="p1-monitor-interval-10s" name="monitor" interval="10s" role="Promoted"/>
            <op id="p1-monitor-interval-11s" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <clone id="CG">
        <group id="cgroup">
          <primitive id="cg1" class="ocf" provider="pacemaker" type="Dummy"/>
          <primitive id="cg2" class="ocf" provider="pacemaker" type="Dummy"/>
        </group>
      </clone>
      <master id="M">
        <primitive id="m1" class="ocf" provider="pacemaker" type="Stateful"/>
      </master>
      <primitive id="fence1" class="stonith" type="fence_apc">
        <instance_attributes id="fence1-instance_attributes">
          <nvpair id="fence1-instance_attributes-ip" name="ip" value="10.0.0.9"/>
          <nvpair id="fence1-instance_attributes-username" name="username" value="u"/>
        </instance_attributes>
        <operations>
          <op id="fence1-monitor-interval-60s" name="monitor" interval="60s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="location-vip-n1-INFINITY" rsc="vip" node="n1" score="INFINITY"/>
      <rsc_location id="location-G" rsc="G" node="n2" score="50"/>
      <rsc_location id="cli-ban-web-on-n2" rsc="web" role="Started" node="n2" score="-INFINITY"/>
      <rsc_location id="cli-prefer-web" rsc="web" role="Started" node="n1" score="INFINITY"/>
      <rsc_location id="pcs-relocate-vip" rsc="vip" node="n2" score="INFINITY"/>
      <rsc_colocation id="colocation-web-vip-INFINITY" rsc="web" with-rsc="vip" score="INFINITY"/>
      <rsc_order id="order-vip-web-mandatory" first="vip" then="web" first-action="start" then-action="start"/>
      <rsc_order id="order-C-P" first="C" then="P" first-action="start" then-action="promote" kind="Optional" symmetrical="false"/>
      <rsc_order id="order_set_1" kind="Serialize">
        <resource_set id="order_set_1_set" sequential="false">
          <resource_ref id="vip"/>
          <resource_ref id="g1"/>
        </resource_set>
        <resource_set id="order_set_1_set-1">
          <resource_ref id="web"/>
        </resource_set>
      </rsc_order>
      <rsc_colocation id="coloc_set_1" score="INFINITY">
        <resource_set id="coloc_set_1_set">
          <resource_ref id="s1"/>
        </resource_set>
      </rsc_colocation>
      <rsc_ticket id="ticket-T-web" ticket="T" rsc="web" loss-policy="stop"/>
    </constraints>
    <fencing-topology>
      <fencing-level id="fl-n1-1" target="n1" index="1" devices="fence1"/>
    </fencing-topology>
    <acls>
      <acl_role id="reader">
        <acl_permission id="reader-read" kind="read" reference="vip"/>
        <acl_permission id="reader-read-1" kind="read" xpath="/cib"/>
      </acl_role>
    </acls>
    <tags>
      <tag id="both">
        <obj_ref id="web"/>
        <obj_ref id="g1"/>
      </tag>
      <tag id="one">
        <obj_ref id="s1"/>
      </tag>
    </tags>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm-debug-origin="x" crm_feature_set="3.16.1" transition-key="1:1:0:a" transition-magic="0:0;1:1:0:a" on_node="n1" call-id="5" rc-code="0" op-status="0" interval="0" op-digest="a"/>
          </lrm_resource>
          <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" crm-debug-origin="x" crm_feature_set="3.16.1" transition-key="2:1:0:a" transition-magic="0:0;2:1:0:a" on_node="n1" call-id="6" rc-code="0" op-status="0" interval="0" op-digest="a"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-fail-count-vip.monitor_30000" name="fail-count-vip#monitor_30000" value="3"/>
          <nvpair id="status-1-last-failure-vip.monitor_30000" name="last-failure-vip#monitor_30000" value="1700000000"/>
          <nvpair id="status-1-fail-count-vip.start_0" name="fail-count-vip#start_0" value="INFINITY"/>
          <nvpair id="status-1-fail-count-web.monitor_10000" name="fail-count-web#monitor_10000" value="2"/>
          <nvpair id="status-1-fail-count-c1.monitor_10000" name="fail-count-c1:0#monitor_10000" value="1"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-fail-count-web.monitor_10000" name="fail-count-web#monitor_10000" value="4"/>
          <nvpair id="status-2-fail-count-web.start_0" name="fail-count-web#start_0" value="x"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
