<cib validate-with="none" have-quorum="1" crm_feature_set="3.16.1" execution-date="1700000000">
<configuration><crm_config><cluster_property_set id="cps"></cluster_property_set>
</crm_config><nodes><node id='1' uname='n1'/><node id='2' uname='n2'/></nodes><resources><primitive id='fence' class='stonith' type='fence_xvm'/><primitive id='vip' class='ocf' provider='heartbeat' type='Dummy'/></resources><constraints/></configuration>
<status>
<node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'><lrm id='1'><lrm_resources><lrm_resource id='vip' class='ocf' provider='heartbeat' type='Dummy'><lrm_rsc_op id='vip_last_0' operation_key='vip_start_0' operation='start' call-id='1' rc-code='0' op-status='0' interval='0' transition-key='1:1:0:x' transition-magic='0:0;1:1:0:x'/></lrm_resource></lrm_resources></lrm></node_state>
<node_state id='2' uname='n2' in_ccm='true' crmd='online' join='member' expected='member'><lrm id='2'><lrm_resources><lrm_resource id='fence' class='stonith' type='fence_xvm'><lrm_rsc_op id='fence_last_0' operation_key='fence_start_0' operation='start' call-id='1' rc-code='0' op-status='0' interval='0' transition-key='1:1:0:x' transition-magic='0:0;1:1:0:x'/></lrm_resource></lrm_resources></lrm></node_state>
</status></cib>
