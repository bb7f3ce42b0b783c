<!-- The result of the `pcs` commands in docs/getting-started/progres.md, applied in one step. -->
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
      <group id="database">
        <primitive id="database-address" class="aplomb" type="IPaddr2">
          <instance_attributes id="database-address-instance_attributes">
            <nvpair id="database-address-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
            <nvpair id="database-address-instance_attributes-ip" name="ip" value="192.168.112.175"/>
          </instance_attributes>
          <operations>
            <op id="database-address-monitor-interval-10s" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="postgresql" class="aplomb" type="Process">
          <instance_attributes id="postgresql-instance_attributes">
            <nvpair id="postgresql-instance_attributes-command" name="command" value="@EXAMPLE@/database run @DISK@/postgresql 192.168.112.175"/>
            <nvpair id="postgresql-instance_attributes-health" name="health" value="@EXAMPLE@/database ready @DISK@/postgresql"/>
          </instance_attributes>
          <operations>
            <op id="postgresql-monitor-interval-5s" name="monitor" interval="5s"/>
            <op id="postgresql-start-interval-0s" name="start" timeout="60s" interval="0s"/>
          </operations>
        </primitive>
      </group>
      <clone id="app1-clone">
        <primitive id="app1" class="aplomb" type="Tomcat">
          <instance_attributes id="app1-instance_attributes">
            <nvpair id="app1-instance_attributes-environment" name="environment" value="PROGRES_DATABASE=jdbc:postgresql://192.168.112.175/postgres?user=progres&amp;password=progres"/>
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
            <nvpair id="app2-instance_attributes-environment" name="environment" value="PROGRES_DATABASE=jdbc:postgresql://192.168.112.175/postgres?user=progres&amp;password=progres"/>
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
    <constraints>
      <rsc_location id="location-database-tomcat1-5" rsc="database" node="tomcat1" score="5"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc_defaults-meta_attributes">
        <nvpair id="rsc_defaults-meta_attributes-resource-stickiness" name="resource-stickiness" value="10"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
</cib>
