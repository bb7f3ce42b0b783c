package io.aplomb.balancer.netty;

/**
 * Switch for the direct socket reads of {@link DirectSocketReader} and writes of {@link Output}.
 * With {@code -Daplomb.epoll.fastPath=false}, both go through Netty's pipeline.
 */
final class FastPath {

    static final String PROPERTY = "aplomb.epoll.fastPath";

    static final boolean ENABLED = !"false".equalsIgnoreCase(System.getProperty(PROPERTY));

    private FastPath() {}
}
