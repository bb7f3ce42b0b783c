<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<cliOutput>
  <healInfo>
    <bricks>
      <brick hostUuid="d8c90d03-079a-465d-99d6-ec817319ee13">
        <name>n1:/srv/w</name>
        <file gfid="020ee841-5088-4d6e-b08f-2dcbb0646c05">/d/a &lt;&amp;b</file>
        <file gfid="00000000-0000-0000-0000-000000000001">/</file>
        <file gfid="1a75d110-1ddb-48c3-a14f-72ee6e6d5478">/d</file>
        <file gfid="2934daa0-7b7d-4b7b-b056-73b4fc970397">/meta</file>
        <file gfid="94c9ed56-f580-487d-bdd7-f7bcec7d9a13">/d/new</file>
        <file gfid="6290fe4f-a9c3-4389-b1c3-559f0bc2e0b0">/only</file>
        <status>Connected</status>
        <numberOfEntries>6</numberOfEntries>
      </brick>
      <brick hostUuid="-">
        <name>n2:/srv/w</name>
        <status>Transport endpoint is not connected</status>
        <numberOfEntries>-</numberOfEntries>
      </brick>
    </bricks>
  </healInfo>
  <opRet>0</opRet>
  <opErrno>0</opErrno>
  <opErrstr/>
</cliOutput>
