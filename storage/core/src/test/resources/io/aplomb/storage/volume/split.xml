<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<cliOutput>
  <healInfo>
    <bricks>
      <brick hostUuid="d8c90d03-079a-465d-99d6-ec817319ee13">
        <name>n1:/srv/w</name>
        <file gfid="020ee841-5088-4d6e-b08f-2dcbb0646c05">/d/a &lt;&amp;b</file>
        <file gfid="1a75d110-1ddb-48c3-a14f-72ee6e6d5478">/d</file>
        <file gfid="2934daa0-7b7d-4b7b-b056-73b4fc970397">/meta</file>
        <status>Connected</status>
        <numberOfEntries>3</numberOfEntries>
      </brick>
      <brick hostUuid="c74a9895-de26-4f14-97b4-7821c03154be">
        <name>n2:/srv/w</name>
        <file gfid="020ee841-5088-4d6e-b08f-2dcbb0646c05">/d/a &lt;&amp;b</file>
        <file gfid="1a75d110-1ddb-48c3-a14f-72ee6e6d5478">/d</file>
        <file gfid="2934daa0-7b7d-4b7b-b056-73b4fc970397">/meta</file>
        <status>Connected</status>
        <numberOfEntries>3</numberOfEntries>
      </brick>
    </bricks>
  </healInfo>
  <opRet>0</opRet>
  <opErrno>0</opErrno>
  <opErrstr/>
</cliOutput>
