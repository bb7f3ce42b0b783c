pcs host auth node1 node2
pcs cluster setup library node1 node2
pcs cluster enable --all
pcs cluster start --all
pcs cluster status
pcs property set stonith-enabled=false
pcs resource create entry ocf:heartbeat:IPaddr2 cidr_netmask=24 ip=192.168.1.100 op monitor interval=15s
pcs resource create pages ocf:heartbeat:apache statusurl="http://127.0.0.1/server-status" configfile=/etc/httpd/conf/httpd.conf op monitor interval=15s
pcs constraint order entry then pages
pcs constraint colocation add pages with entry INFINITY
pcs resource show
pcs node standby node2
crm_mon -1
pcs node unstandby node2
pcs resource move pages node2
pcs resource clear pages
pcs resource disable pages
pcs resource enable pages
pcs cluster cib
pcs status
