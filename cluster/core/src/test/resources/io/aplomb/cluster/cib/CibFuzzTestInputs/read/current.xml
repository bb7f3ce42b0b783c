<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="a&#10;b &lt;&amp;"/></cluster_property_set>
    </crm_config>
    <nodes><node id="1" uname="alpha"/></nodes>
    <resources>
      <clone id="c"><primitive id="p" class="ocf" provider="heartbeat" type="IPaddr2"/></clone>
    </resources>
    <constraints>
      <rsc_location id="l" rsc-pattern="^(p)$"><rule id="r" score="INFINITY"/></rsc_location>
      <rsc_location id="m" rsc="c" node="alpha" score="-5"><!-- x --></rsc_location>
    </constraints>
  </configuration>
  <status><![CDATA[ ]]></status>
</cib>
