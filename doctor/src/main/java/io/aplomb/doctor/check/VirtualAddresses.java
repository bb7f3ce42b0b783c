package io.aplomb.doctor.check;

import io.aplomb.base.net.IpAddress;
import io.aplomb.cluster.model.Element;
import io.aplomb.doctor.facts.ClusterFile;
import io.aplomb.doctor.facts.Configurations;
import io.aplomb.doctor.facts.RouterFile;
import io.aplomb.vip.model.Instance;
import java.util.HashSet;
import java.util.Set;

/** Collects the virtual IPs of VRRP routers and of cluster resources. */
public final class VirtualAddresses {
    private VirtualAddresses() {}

    /** Returns all virtual IPs in the configurations. */
    public static Set<IpAddress> of(Configurations configs) {
        Set<IpAddress> all = new HashSet<>();
        for (RouterFile file : configs.routers()) {
            if (file.config() != null) {
                for (Instance instance : file.config().instances()) {
                    instance.addresses().forEach(each -> all.add(each.address()));
                    instance.excludedAddresses().forEach(each -> all.add(each.address()));
                }
            }
        }
        for (ClusterFile cluster : configs.clusters()) {
            add(cluster.base().childOrEmpty("configuration").childOrEmpty("resources"), all);
        }
        return all;
    }

    private static void add(Element parent, Set<IpAddress> all) {
        for (Element child : parent.children()) {
            if (child.attribute("type", "").startsWith("IPaddr")) {
                for (Element pair : child.childOrEmpty("instance_attributes").children("nvpair")) {
                    IpAddress address = IpAddress.parse(pair.attribute("value", ""));
                    if (pair.attribute("name", "").equals("ip") && address != null) {
                        all.add(address);
                    }
                }
            }
            add(child, all);
        }
    }
}
