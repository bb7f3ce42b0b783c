package io.aplomb.platform.node;

import com.google.protobuf.ByteString;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ReplicatedValue;
import io.aplomb.cluster.node.ValueType;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import java.util.stream.IntStream;

/** The numbers that a drill has committed to the cluster's state, one bit each. Thread-safe. */
record DrillNumbers(ClusterNode node) {
    private static final ValueType<BigInteger> TYPE =
            ValueType.of(
                    "drill",
                    bits -> ByteString.copyFrom(bits.toByteArray()),
                    bytes -> new BigInteger(bytes.toByteArray()));

    /** Limits the value to 128 KiB, which is enough for a drill of several days. */
    private static final int MAX_NUMBER = 1 << 20;

    private ReplicatedValue<BigInteger> value() {
        return new ReplicatedValue<>(node, TYPE, "numbers");
    }

    void add(int number) throws IOException, InterruptedException {
        if (number < 0 || number > MAX_NUMBER) {
            throw new IOException("the drill's number is out of range: " + number);
        }
        value().update(known -> Optional.of(known.orElse(BigInteger.ZERO).setBit(number)));
    }

    Integer[] all() throws IOException, InterruptedException {
        BigInteger bits = value().readLatest().orElse(BigInteger.ZERO);
        return IntStream.range(0, bits.bitLength())
                .filter(bits::testBit)
                .boxed()
                .toArray(Integer[]::new);
    }

    void remove() throws IOException, InterruptedException {
        value().remove();
    }
}
