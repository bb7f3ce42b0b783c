<!-- The four Tomcats, as `pcs resource create` would define them, applied in one step. -->
<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="progres"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes/>
    <resources>
      <clone id="app1-clone">
        <primitive id="app1" class="aplomb" type="Tomcat">
          <instance_attributes id="app1-instance_attributes">
            <nvpair id="app1-instance_attributes-environment" name="environment" value="PROGRES_DATABASE=jdbc:postgresql://192.168.112.175/progres?user=progres&amp;password=progres"/>
            <nvpair id="app1-instance_attributes-health" name="health" value="/alive"/>
            <nvpair id="app1-instance_attributes-home" name="home" value="@EXAMPLE@/target/platform/tomcat"/>
            <nvpair id="app1-instance_attributes-java_opts" name="java_opts" value="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx128m"/>
            <nvpair id="app1-instance_attributes-port" name="port" value="8081"/>
            <nvpair id="app1-instance_attributes-war" name="war" value="@EXAMPLE@/target/progres"/>
          </instance_attributes>
          <operations>
            <op id="app1-monitor-interval-5s" name="monitor" interval="5s"/>
            <op id="app1-start-interval-0s" name="start" timeout="120s" interval="0s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="app2-clone">
        <primitive id="app2" class="aplomb" type="Tomcat">
          <instance_attributes id="app2-instance_attributes">
            <nvpair id="app2-instance_attributes-environment" name="environment" value="PROGRES_DATABASE=jdbc:postgresql://192.168.112.175/progres?user=progres&amp;password=progres"/>
            <nvpair id="app2-instance_attributes-health" name="health" value="/alive"/>
            <nvpair id="app2-instance_attributes-home" name="home" value="@EXAMPLE@/target/platform/tomcat"/>
            <nvpair id="app2-instance_attributes-java_opts" name="java_opts" value="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx128m"/>
            <nvpair id="app2-instance_attributes-port" name="port" value="8082"/>
            <nvpair id="app2-instance_attributes-war" name="war" value="@EXAMPLE@/target/progres"/>
          </instance_attributes>
          <operations>
            <op id="app2-monitor-interval-5s" name="monitor" interval="5s"/>
            <op id="app2-start-interval-0s" name="start" timeout="120s" interval="0s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="rsc_defaults-meta_attributes">
        <nvpair id="rsc_defaults-meta_attributes-resource-stickiness" name="resource-stickiness" value="10"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
</cib>
