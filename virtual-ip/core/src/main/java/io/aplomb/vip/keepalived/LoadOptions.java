package io.aplomb.vip.keepalived;

/**
 * Properties of the machine for which a configuration is loaded.
 *
 * @param configId the ID that {@code @id} lines are compared with: {@code -i}, or the first label
 *     of the host name
 * @param hostName the machine's name, which is the default for {@code router_id}
 * @param randomSeed the seed for <code>${_RANDOM}</code>, unless {@code random_seed} overrides it
 */
public record LoadOptions(String configId, String hostName, long randomSeed) {

    /** Returns the options for a machine with this name when {@code -i} is not given. */
    public static LoadOptions forHost(String hostName, long randomSeed) {
        int dot = hostName.indexOf('.');
        String id = dot > 0 ? hostName.substring(0, dot) : hostName;
        return new LoadOptions(id, hostName, randomSeed);
    }
}
