<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="10" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
    <resources>
      <primitive id="a" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="a-monitor-interval-10s" name="monitor" interval="10s"/></operations></primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
