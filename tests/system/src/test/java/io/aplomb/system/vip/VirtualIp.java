package io.aplomb.system.vip;

import java.util.List;

/** Builder of keepalived configurations for virtual router tests. */
public final class VirtualIp {
    public static final String ADDRESS = "192.168.1.100";
    public static final String SECOND = "192.168.2.100";
    public static final String V6 = "fd00::100";
    public static final String V6_LINK_LOCAL = "fe80::100";
    public static final int ROUTER = 51;
    public static final String FAST = "version 3\n advert_int 0.1";

    public static final String GLOBAL = "global_defs {\n script_user root\n}\n";

    private VirtualIp() {}

    /** Returns one router for {@link #ADDRESS}. */
    public static String router(int priority, String options) {
        return GLOBAL + instance("VI_1", "eth0", priority, options, List.of(ADDRESS + "/24"));
    }

    /** Returns one router for {@link #V6}. */
    public static String routerV6(int priority, String options) {
        List<String> addresses = List.of(V6_LINK_LOCAL + "/64", V6 + "/64");
        return GLOBAL + instance("VI_1", "eth0", priority, options, addresses);
    }

    /**
     * Returns two routers in a sync group: {@link #ADDRESS} on eth0 and {@link #SECOND} on eth1.
     */
    public static String group(int priority, String options) {
        return GLOBAL
                + "vrrp_sync_group both {\n group {\n VI_1\n VI_2\n }\n}\n"
                + instance("VI_1", "eth0", priority, options, List.of(ADDRESS + "/24"))
                + instance("VI_2", "eth1", priority, options, List.of(SECOND + "/24"));
    }

    public static String instance(
            String name, String device, int priority, String options, List<String> addresses) {
        return instance(name, ROUTER, device, priority, options, addresses);
    }

    public static String instance(
            String name,
            int router,
            String device,
            int priority,
            String options,
            List<String> addresses) {
        return """
        vrrp_instance %s {
         state BACKUP
         interface %s
         virtual_router_id %d
         priority %d
         %s
         virtual_ipaddress {
         %s
         }
        }
        """
                .formatted(name, device, router, priority, options, String.join("\n ", addresses));
    }

    /** Returns the options for unicast between machines 1 and 2. */
    public static String unicast(int from) {
        return FAST
                + "\n unicast_src_ip 192.168.1.1%d\n unicast_peer {\n 192.168.1.1%d\n }"
                        .formatted(from, 3 - from);
    }
}
