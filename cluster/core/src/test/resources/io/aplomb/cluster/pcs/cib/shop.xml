<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="7" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="shop"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-maintenance-mode" name="maintenance-mode" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-rack" name="rack" value="a"/>
          <nvpair id="nodes-1-site" name="site" value="paris"/>
        </instance_attributes>
        <utilization id="nodes-1-utilization">
          <nvpair id="nodes-1-utilization-cpu" name="cpu" value="8"/>
          <nvpair id="nodes-1-utilization-ram" name="ram" value="32"/>
        </utilization>
      </node>
      <node id="2" uname="n2">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-rack" name="rack" value="b"/>
          <nvpair id="nodes-2-standby" name="standby" value="on"/>
        </instance_attributes>
      </node>
      <node id="3" uname="n3"/>
    </nodes>
    <resources>
      <primitive class="ocf" id="vip" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="vip-instance_attributes">
          <nvpair id="vip-instance_attributes-ip" name="ip" value="192.168.1.100"/>
          <nvpair id="vip-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <operations>
          <op id="vip-monitor-interval-30s" interval="30s" name="monitor"/>
        </operations>
      </primitive>
      <primitive class="systemd" id="web" type="httpd">
        <operations>
          <op id="web-monitor-interval-10s" interval="10s" name="monitor"/>
        </operations>
      </primitive>
      <primitive class="ocf" id="mail" provider="pacemaker" type="Dummy"/>
      <group id="grp">
        <primitive class="ocf" id="g1" provider="pacemaker" type="Dummy"/>
        <primitive class="ocf" id="g2" provider="pacemaker" type="Dummy"/>
      </group>
      <clone id="cl-clone">
        <primitive class="ocf" id="cl" provider="pacemaker" type="Dummy"/>
      </clone>
      <clone id="db-clone">
        <primitive class="ocf" id="db" provider="pacemaker" type="Stateful"/>
        <meta_attributes id="db-clone-meta_attributes">
          <nvpair id="db-clone-meta_attributes-promotable" name="promotable" value="true"/>
        </meta_attributes>
      </clone>
      <clone id="gc-clone">
        <group id="gc">
          <primitive class="ocf" id="gc1" provider="pacemaker" type="Dummy"/>
        </group>
      </clone>
      <bundle id="box">
        <docker image="pcmk:http" replicas="3"/>
        <network ip-range-start="192.168.122.131"/>
        <primitive class="ocf" id="boxed" provider="pacemaker" type="Dummy"/>
      </bundle>
      <primitive class="stonith" id="f1" type="fence_virsh">
        <instance_attributes id="f1-instance_attributes">
          <nvpair id="f1-instance_attributes-ip" name="ip" value="10.0.0.1"/>
          <nvpair id="f1-instance_attributes-username" name="username" value="root"/>
        </instance_attributes>
        <operations>
          <op id="f1-monitor-interval-60s" interval="60s" name="monitor"/>
        </operations>
      </primitive>
      <primitive class="stonith" id="f2" type="fence_virsh">
        <instance_attributes id="f2-instance_attributes">
          <nvpair id="f2-instance_attributes-ip" name="ip" value="10.0.0.2"/>
          <nvpair id="f2-instance_attributes-username" name="username" value="root"/>
        </instance_attributes>
        <meta_attributes id="f2-meta_attributes">
          <nvpair id="f2-meta_attributes-target-role" name="target-role" value="Stopped"/>
        </meta_attributes>
        <operations>
          <op id="f2-monitor-interval-60s" interval="60s" name="monitor"/>
        </operations>
      </primitive>
      <primitive class="ocf" id="far" provider="pacemaker" type="remote">
        <instance_attributes id="far-instance_attributes">
          <nvpair id="far-instance_attributes-server" name="server" value="10.0.0.9"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="location-vip-n1-100" rsc="vip" node="n1" score="100"/>
      <rsc_location id="location-vip-n2--INFINITY" rsc="vip" node="n2" score="-INFINITY" resource-discovery="never"/>
      <rsc_location id="location-db" rsc="db-clone" node="n3" score="50" role="Promoted"/>
      <rsc_location id="location-pattern" rsc-pattern="^g\d" node="n1" score="INFINITY"/>
      <rsc_location id="location-web" rsc="web">
        <rule boolean-op="and" id="location-web-rule" score="INFINITY">
          <expression attribute="rack" id="location-web-rule-expr" operation="eq" value="a"/>
          <expression attribute="site" id="location-web-rule-expr-1" operation="defined"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-mail-past" rsc="mail" resource-discovery="exclusive">
        <rule id="location-mail-past-rule" score="-INFINITY">
          <date_expression end="2001-01-01" id="location-mail-past-rule-expr" operation="lt"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-mail-two" rsc="mail">
        <rule id="location-mail-two-rule" score="10" role="Slave">
          <date_expression id="location-mail-two-rule-expr" operation="date_spec">
            <date_spec hours="9-16" id="location-mail-two-rule-expr-datespec" weekdays="1-5"/>
          </date_expression>
        </rule>
        <rule id="location-mail-two-rule-1" score-attribute="weight" boolean-op="or">
          <rule id="location-mail-two-rule-1-rule" score="0" boolean-op="and">
            <expression attribute="#uname" id="location-mail-two-rule-1-rule-expr" operation="ne" type="string" value="n2"/>
            <expression attribute="cpu" id="location-mail-two-rule-1-rule-expr-1" operation="gte" type="number" value="4"/>
          </rule>
          <date_expression id="location-mail-two-rule-1-expr" operation="in_range" start="2000-01-01">
            <duration id="location-mail-two-rule-1-expr-duration" years="2"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_colocation id="colocation-web-vip-INFINITY" rsc="web" with-rsc="vip" score="INFINITY"/>
      <rsc_colocation id="colocation-roles" rsc="mail" with-rsc="db-clone" score="-10" rsc-role="Started" with-rsc-role="Master" node-attribute="rack"/>
      <rsc_colocation id="colocation_set_vpwb" score="INFINITY">
        <resource_set id="colocation_set_vpwb_set" role="Started" sequential="false">
          <resource_ref id="vip"/>
          <resource_ref id="web"/>
        </resource_set>
        <resource_set id="colocation_set_vpwb_set-1">
          <resource_ref id="mail"/>
        </resource_set>
      </rsc_colocation>
      <rsc_order id="order-vip-web-mandatory" first="vip" then="web" first-action="start" then-action="start"/>
      <rsc_order id="order-opt" first="db-clone" then="mail" first-action="promote" then-action="start" kind="Optional" symmetrical="false" require-all="false"/>
      <rsc_order id="order-scored" first="cl-clone" then="mail" score="10" symmetrical="true"/>
      <rsc_order id="order_set_vpwb" kind="Serialize" symmetrical="false">
        <resource_set id="order_set_vpwb_set" action="start" require-all="true" sequential="true">
          <resource_ref id="vip"/>
          <resource_ref id="web"/>
        </resource_set>
        <resource_set id="order_set_vpwb_set-1">
          <resource_ref id="far"/>
        </resource_set>
      </rsc_order>
      <rsc_ticket id="ticket-T-db-Promoted" ticket="T" rsc="db-clone" rsc-role="Promoted" loss-policy="demote"/>
      <rsc_ticket id="ticket_set" ticket="T" loss-policy="stop">
        <resource_set id="ticket_set_set">
          <resource_ref id="vip"/>
        </resource_set>
        <resource_set id="ticket_set_set-1" role="Started">
          <resource_ref id="web"/>
          <resource_ref id="mail"/>
        </resource_set>
      </rsc_ticket>
    </constraints>
    <tags>
      <tag id="front">
        <obj_ref id="vip"/>
        <obj_ref id="web"/>
      </tag>
      <tag id="back">
        <obj_ref id="mail"/>
      </tag>
    </tags>
    <alerts>
      <alert id="mailer" path="/usr/share/pacemaker/alerts/alert_smtp.sh" description="to the admins">
        <instance_attributes id="mailer-instance_attributes">
          <nvpair id="mailer-instance_attributes-email_sender" name="email_sender" value="root@n1"/>
        </instance_attributes>
        <meta_attributes id="mailer-meta_attributes">
          <nvpair id="mailer-meta_attributes-timeout" name="timeout" value="15s"/>
        </meta_attributes>
        <recipient id="mailer-recipient" value="admin@example.org">
          <instance_attributes id="mailer-recipient-instance_attributes">
            <nvpair id="mailer-recipient-instance_attributes-subject" name="subject" value="cluster event"/>
          </instance_attributes>
        </recipient>
        <recipient id="second" value="boss@example.org" description="only at night"/>
      </alert>
    </alerts>
    <fencing-topology>
      <fencing-level devices="f1" id="fl-n1-1" index="1" target="n1"/>
      <fencing-level devices="f1,f2" id="fl-n1-2" index="2" target="n1"/>
      <fencing-level devices="f2" id="fl-rx-1" index="1" target-pattern="n\d"/>
      <fencing-level devices="f2" id="fl-rack-1" index="1" target-attribute="rack" target-value="b"/>
    </fencing-topology>
    <rsc_defaults>
      <meta_attributes id="build-resource-defaults">
        <nvpair id="build-resource-stickiness" name="resource-stickiness" value="1"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults/>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
