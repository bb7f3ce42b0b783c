package io.aplomb.doctor.check;

import io.aplomb.doctor.facts.ReceivedAdvert;
import io.aplomb.doctor.facts.RouterFile;
import io.aplomb.vip.model.Instance;
import io.aplomb.vip.model.VirtualAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Checks that VRRP routers with the same VRID on one network accept each other's adverts. */
public final class AdvertChecks {
    private AdvertChecks() {}

    /** Returns the conflicts, reporting each sender once. */
    public static List<DetectedProblem> of(List<RouterFile> files, List<ReceivedAdvert> adverts) {
        List<DetectedProblem> found = new ArrayList<>();
        Set<String> reported = new HashSet<>();
        for (ReceivedAdvert advert : adverts) {
            if (advert.trouble().isEmpty()
                    || !reported.add(advert.source() + " " + advert.virtualRouterId())) {
                continue;
            }
            for (RouterFile file : files) {
                if (file.config() != null) {
                    file.config().instances().stream()
                            .filter(each -> isAddressedTo(each, advert))
                            .forEach(each -> found.add(conflict(each, advert)));
                }
            }
        }
        return found;
    }

    private static boolean isAddressedTo(Instance instance, ReceivedAdvert advert) {
        return instance.virtualRouterId() == advert.virtualRouterId()
                && Objects.equals(instance.interfaceName(), advert.interfaceName());
    }

    private static DetectedProblem conflict(Instance instance, ReceivedAdvert advert) {
        Set<String> own = new HashSet<>();
        for (VirtualAddress address : instance.addresses()) {
            own.add(address.address().toString());
        }
        boolean otherAddresses =
                !advert.addresses().isEmpty()
                        && advert.addresses().stream().noneMatch(own::contains);
        return DetectedProblem.of(
                otherAddresses ? Problem.ROUTER_CLASH : Problem.ADVERTS_REFUSED,
                "place",
                instance.position(),
                "router",
                instance.name(),
                "number",
                instance.virtualRouterId(),
                "source",
                advert.source(),
                "addresses",
                String.join(", ", advert.addresses()),
                "trouble",
                advert.trouble());
    }
}
