<cib validate-with="pacemaker-3.9">
  <configuration>
    <resources>
      <primitve id="A"/>
      <primitive id="vip" class="ocf"
                 type="x" template="tmpl"/>
      <group id="vip"/>
      <x:y id="q"/>
    </resources>
    <constraints>
      <rsc_location id="L" rsc="vpi" score="5x" node="nope"/>
      <rsc_order id="O" first="vip" then="L" rsc-role="Promotted"/>
      <rsc_colocation id="c" rsc-role="Promotted" rsc="vip" with-rsc="vip"><rule id-ref="zz"/></rsc_colocation>
      hello
    </constraints>
  </configuration>
</cib>
