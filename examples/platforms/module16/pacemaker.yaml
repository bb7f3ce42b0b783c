# Module 16 in its Pacemaker form: Apache runs on one of two nodes, together with the address.
# Both need the packages apache2 and resource-agents, with the service apache2 disabled.
name: webcluster
machines: {node1: 192.168.1.11, node2: 192.168.1.12, witness: 192.168.1.30}
witness: witness
entry: {address: 192.168.1.100/24, balancer: false}
applications:
  web:
    on: [node1, node2]
    agent: ocf:heartbeat:apache
    parameters: {configfile: /etc/apache2/apache2.conf, statusurl: "http://localhost/server-status"}
    port: 80
