pcs cluster setup shop node1 node2
pcs cluster enable --all
pcs cluster start --all
pcs resource create entry ocf:heartbeat:IPaddr2 cidr_netmask=24 ip=192.168.1.100 op monitor interval=15s
pcs resource create pages systemd:apache2 op monitor interval=15s
pcs constraint order entry then pages
pcs constraint colocation add pages entry INFINITY
pcs cluster standby node2
pcs status
pcs cluster unstandby node2
