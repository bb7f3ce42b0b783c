<cib crm_feature_set="3.0.9" validate-with="pacemaker-2.5" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="o">
        <nvpair id="o1" name="stonith-enabled" value="false"/>
        <nvpair id="o2" name="default-resource-stickiness" value="7"/>
        <nvpair id="o3" name="default-action-timeout" value="33s"/>
        <nvpair id="o4" name="expected-quorum-votes" value="2"/>
        <nvpair id="o5" name="cluster-infrastructure" value="cman"/>
        <nvpair id="o6" name="default_resource_failure_stickiness" value="-INFINITY"/>
        <nvpair id="o7" name="is-managed-default" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes><node id="1" uname="n1" type="normal"/></nodes>
    <resources>
      <primitive id="A" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="Ai"><nvpair id="Ai1" name="pcmk_off_cmd" value="x"/><nvpair id="Ai2" name="pcmk_arg_map" value="port:nodename"/></instance_attributes>
        <meta_attributes id="Am"><nvpair id="Am1" name="isolation" value="docker"/><nvpair id="Am2" name="resource-failure-stickiness" value="-20"/></meta_attributes>
        <operations>
          <op id="op1" name="start" interval="0" requires="nothing"/>
          <op id="op2" name="monitor" interval="10s" requires="quorum" timeout="20s">
            <instance_attributes id="opi"><nvpair id="opi1" name="timeout" value="40s"/><nvpair id="opi2" name="start-delay" value="5s"/><nvpair id="opi3" name="OCF_CHECK_LEVEL" value="10"/></instance_attributes>
          </op>
        </operations>
      </primitive>
      <master id="M"><meta_attributes id="Mm"><nvpair id="Mm1" name="master-max" value="1"/></meta_attributes>
        <primitive id="B" class="ocf" provider="pacemaker" type="Stateful"/>
      </master>
    </resources>
    <constraints><rsc_colocation id="c" rsc="A" with-rsc="B" score-attribute="x"/></constraints>
    <rsc_defaults><meta_attributes id="rd"><nvpair id="rd1" name="is-managed" value="false"/></meta_attributes></rsc_defaults>
  </configuration>
  <status/>
</cib>
