package io.aplomb.balancer.transport;

import io.netty.channel.FileRegion;
import io.netty.util.AbstractReferenceCounted;

/** Outbound message whose bytes the kernel moves to the socket from another descriptor. */
public abstract class DescriptorRegion extends AbstractReferenceCounted implements FileRegion {
    private final long countBytes;

    protected DescriptorRegion(long countBytes) {
        this.countBytes = countBytes;
    }

    @Override
    public long position() {
        return 0;
    }

    @Override
    public long count() {
        return countBytes;
    }

    @Override
    @SuppressWarnings("deprecation") // Netty's old spelling, which is still abstract
    public long transfered() {
        return transferred();
    }

    @Override
    public FileRegion retain() {
        return retain(1);
    }

    @Override
    public FileRegion retain(int increment) {
        super.retain(increment);
        return this;
    }

    @Override
    public FileRegion touch() {
        return this;
    }

    @Override
    public FileRegion touch(Object hint) {
        return this;
    }
}
