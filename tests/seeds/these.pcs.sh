pcs cluster auth node1 node2
pcs cluster setup --start --name balancers node1 node2
pcs cluster enable --all
pcs status corosync
corosync-cmapctl | grep members
corosync-cfgtool -s
pcs resource defaults resource-stickiness=50
pcs property set no-quorum-policy=ignore
pcs property set stonith-enabled=false
crm_verify -L -V
pcs resource create HAproxy systemd:haproxy op monitor interval=15s
pcs resource create first ocf:heartbeat:IPaddr2 cidr_netmask=24 ip=10.0.0.3 op monitor interval=15s
pcs resource create second ocf:heartbeat:IPaddr2 cidr_netmask=24 ip=10.0.0.4 op monitor interval=15s
pcs resource group add HAproxyIPs missing1 missing2
pcs constraint colocation add HAproxy HAproxyIPs INFINITY
pcs constraint order HAproxyIPs then HAproxy
pcs status
