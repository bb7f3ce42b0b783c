package io.aplomb.vip.vrrp.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.net.IpAddress;
import io.aplomb.testkit.Seeds;
import io.aplomb.vip.vrrp.wire.AdvertResult.Accepted;
import io.aplomb.vip.vrrp.wire.AdvertResult.Discarded;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests of each check in RFC 9568 section 7.1 and RFC 3768 section 7.1. */
class AdvertReaderTest {
    private static final IpAddress SOURCE = address("192.168.1.1");
    private static final IpAddress GROUP = Vrrp.GROUP_V4;

    private static final Advert V3 =
            new Advert(
                    VrrpVersion.V3,
                    51,
                    100,
                    AdvertInterval.ONE_SECOND,
                    Authentication.NONE,
                    List.of(address("192.168.1.100"), address("192.168.1.101")));
    private static final Advert V2 =
            new Advert(
                    VrrpVersion.V2,
                    51,
                    100,
                    AdvertInterval.ONE_SECOND,
                    Authentication.password(CapturedAdvert.ascii("secret12")),
                    V3.addresses());

    @Test
    void section_7_1_hopLimitOf254_isDiscarded() {
        Datagram forwarded = new Datagram(SOURCE, GROUP, 254, encode(V3));

        assertThat(refusal(forwarded, policy(V3))).isEqualTo(DiscardReason.HOP_LIMIT);
    }

    @Test
    void section_7_1_anotherVersion_isDiscarded() {
        assertThat(refusal(sent(encode(V2)), policy(V3))).isEqualTo(DiscardReason.VERSION);
        assertThat(refusal(sent(encode(V3)), policy(V2))).isEqualTo(DiscardReason.VERSION);
    }

    @Test
    void section_7_1_anotherType_isDiscarded() {
        byte[] bytes = encode(V3);
        bytes[0] = 0x32;

        assertThat(refusal(sent(bytes), policy(V3))).isEqualTo(DiscardReason.TYPE);
    }

    @Test
    void section_7_1_incompletePacket_isDiscarded() {
        byte[] bytes = encode(V3);
        for (int length = 0; length < bytes.length; length++) {
            Datagram cut = sent(Arrays.copyOf(bytes, length));
            assertThat(refusal(cut, policy(V3))).isEqualTo(DiscardReason.TRUNCATED);
        }
        assertThat(refusal(sent(Arrays.copyOf(bytes, bytes.length + 1)), policy(V3)))
                .isEqualTo(DiscardReason.TRAILING);
    }

    @Test
    void section_7_1_version2WithoutAuthenticationData_isIncomplete() {
        byte[] bytes = encode(V2);

        assertThat(refusal(sent(Arrays.copyOf(bytes, bytes.length - 8)), policy(V2)))
                .isEqualTo(DiscardReason.TRUNCATED);
    }

    @Test
    void section_7_1_anyBitFlipped_neverYieldsTheSameAdvert() {
        byte[] bytes = encode(V3);
        for (int bit = 0; bit < bytes.length * 8; bit++) {
            byte[] damaged = bytes.clone();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            assertThat(AdvertReader.read(sent(damaged), policy(V3))).isInstanceOf(Discarded.class);
        }
    }

    @ParameterizedTest
    @EnumSource
    void section_5_2_8_checksum_isAcceptedInTheStylesOfThePolicyOnly(ChecksumStyle style) {
        IpAddress peer = address("192.168.1.2");
        byte[] bytes = AdvertWriter.write(V3, SOURCE, peer, style);
        Datagram datagram = new Datagram(SOURCE, peer, 255, bytes);
        AdvertPolicy any = unicast(policy(V3), true);

        assertThat(AdvertReader.read(datagram, any)).isEqualTo(new Accepted(V3, style, Set.of()));
        assertThat(refusal(datagram, accepting(any, EnumSet.complementOf(EnumSet.of(style)))))
                .isEqualTo(DiscardReason.CHECKSUM);
    }

    @Test
    void section_7_1_anotherVirtualRouter_isDiscarded() {
        Advert other = advert(52, 100, 100);

        assertThat(refusal(sent(encode(other)), policy(V3))).isEqualTo(DiscardReason.VRID);
    }

    @Test
    void section_7_1_atTheOwner_isDiscardedInStrictModeOnly() {
        Datagram rival = sent(encode(advert(51, 255, 100)));

        assertThat(refusal(rival, at(policy(V3), true, true))).isEqualTo(DiscardReason.LOCAL_OWNER);
        assertThat(AdvertReader.read(rival, at(policy(V3), true, false)))
                .isInstanceOfSatisfying(
                        Accepted.class,
                        accepted ->
                                assertThat(accepted.warnings())
                                        .containsExactly(AdvertWarning.TWO_OWNERS));
    }

    @Test
    void section_5_2_5_noAddress_isIgnored() {
        Advert empty =
                new Advert(
                        VrrpVersion.V3,
                        51,
                        100,
                        AdvertInterval.ONE_SECOND,
                        Authentication.NONE,
                        List.of());

        assertThat(refusal(sent(encode(empty)), policy(V3))).isEqualTo(DiscardReason.NO_ADDRESSES);
        assertThat(AdvertReader.read(sent(encode(empty)), policy(empty)))
                .isInstanceOf(Accepted.class);
    }

    @Test
    void erratum_8301_intervalOfZero_isDiscarded() {
        byte[] bytes = encode(V3);
        bytes[4] = 0;
        bytes[5] = 0;
        Datagram datagram = sent(withChecksum(bytes));

        assertThat(refusal(datagram, policy(V3))).isEqualTo(DiscardReason.INTERVAL_ZERO);
    }

    @Test
    void section_7_1_version3_anotherInterval_isAcceptedWithWarning() {
        AdvertResult result = AdvertReader.read(sent(encode(advert(51, 100, 4095))), policy(V3));

        assertThat(result)
                .isInstanceOfSatisfying(
                        Accepted.class,
                        accepted -> {
                            assertThat(accepted.warnings())
                                    .containsExactly(AdvertWarning.INTERVAL_DIFFERS);
                            assertThat(accepted.advert().interval().ns())
                                    .isEqualTo(40_950_000_000L);
                        });
    }

    @Test
    void section_5_2_6_reservedBits_areIgnored() {
        byte[] bytes = encode(V3);
        bytes[4] |= (byte) 0xF0;

        assertThat(AdvertReader.read(sent(withChecksum(bytes)), policy(V3)))
                .isInstanceOf(Accepted.class);
    }

    @Test
    void rfc3768_section_7_1_anotherInterval_isDiscarded() {
        byte[] bytes = encode(V2);
        bytes[5] = 2;

        assertThat(refusal(sent(withChecksum(bytes)), policy(V2)))
                .isEqualTo(DiscardReason.INTERVAL_MISMATCH);
    }

    @Test
    void rfc2338_section_5_3_6_authenticationTypes_areDistinguished() {
        byte[] bytes = encode(V2);
        bytes[4] = 3;
        assertThat(refusal(sent(withChecksum(bytes)), policy(V2)))
                .isEqualTo(DiscardReason.AUTHENTICATION_UNKNOWN);
        bytes[4] = 0;
        assertThat(refusal(sent(withChecksum(bytes)), policy(V2)))
                .isEqualTo(DiscardReason.AUTHENTICATION_MISMATCH);
        bytes[4] = 2;
        assertThat(refusal(sent(withChecksum(bytes)), policy(V2)))
                .isEqualTo(DiscardReason.AUTHENTICATION_MISMATCH);
    }

    @Test
    void rfc2338_section_7_1_anotherPassword_isDiscardedAndNotLogged() {
        byte[] bytes = encode(V2);
        bytes[bytes.length - 1] = 'x';

        AdvertResult result = AdvertReader.read(sent(withChecksum(bytes)), policy(V2));

        assertThat(result)
                .isEqualTo(new Discarded(DiscardReason.AUTHENTICATION_FAILED, "from 192.168.1.1"));
        assertThat(V2.authentication().toString()).doesNotContain("secret");
    }

    @Test
    void section_7_1_otherAddresses_areRefusedRemarkedOrSkipped() {
        Datagram datagram = sent(encode(V3));
        AdvertPolicy fewer = with(policy(V3), List.of(V3.addresses().getFirst()));
        AdvertPolicy others =
                with(policy(V3), List.of(V3.addresses().getFirst(), address("192.168.1.9")));

        assertThat(refusal(datagram, fewer)).isEqualTo(DiscardReason.ADDRESS_COUNT);
        assertThat(refusal(datagram, others)).isEqualTo(DiscardReason.ADDRESS_LIST);
        assertThat(warnings(datagram, checking(others, AddressCheck.REMARK)))
                .containsExactly(AdvertWarning.ADDRESSES_DIFFER);
        assertThat(warnings(datagram, checking(others, AddressCheck.SKIP))).isEmpty();
    }

    @Test
    void rfc3768_section_7_1_otherAddressesOfTheOwner_count() {
        AdvertPolicy others = with(policy(V3), List.of(address("192.168.1.9")));

        assertThat(warnings(sent(encode(advert(51, 255, 100))), others))
                .containsExactly(AdvertWarning.ADDRESSES_DIFFER);
    }

    @Test
    void section_7_1_addressesInAnotherOrder_areTheSame() {
        assertThat(warnings(sent(encode(V3)), with(policy(V3), V3.addresses().reversed())))
                .isEmpty();
    }

    @Test
    void section_5_2_9_firstAddressNotLinkLocal_isDiscardedInStrictMode() {
        CapturedAdvert captured = CapturedAdvert.V3_IPV6;
        Datagram datagram = captured.datagram();
        Advert flipped =
                new Advert(
                        VrrpVersion.V3,
                        54,
                        200,
                        captured.advert.interval(),
                        Authentication.NONE,
                        captured.advert.addresses().reversed());
        byte[] bytes =
                AdvertWriter.write(
                        flipped, datagram.source(), datagram.destination(), captured.style);
        Datagram sent = new Datagram(datagram.source(), datagram.destination(), 255, bytes);

        assertThat(refusal(sent, at(captured.policy(), false, true)))
                .isEqualTo(DiscardReason.FIRST_NOT_LINK_LOCAL);
        assertThat(AdvertReader.read(datagram, at(captured.policy(), false, true)))
                .isInstanceOf(Accepted.class);
    }

    @Test
    void unicastAndMulticast_areNotMixed() {
        Datagram multicast = sent(encode(V3));
        IpAddress peer = address("192.168.1.2");
        byte[] bytes = AdvertWriter.write(V3, SOURCE, peer, ChecksumStyle.PSEUDO_HEADER);

        assertThat(refusal(multicast, unicast(policy(V3), false)))
                .isEqualTo(DiscardReason.DESTINATION);
        assertThat(refusal(new Datagram(SOURCE, peer, 255, bytes), policy(V3)))
                .isEqualTo(DiscardReason.DESTINATION);
    }

    @Test
    void unicast_fromNonPeer_isDiscardedWhenSourcesAreChecked() {
        IpAddress peer = address("192.168.1.2");
        IpAddress stranger = address("192.168.1.7");
        byte[] bytes = AdvertWriter.write(V3, stranger, peer, ChecksumStyle.MESSAGE);
        Datagram datagram = new Datagram(stranger, peer, 255, bytes);

        assertThat(refusal(datagram, unicast(policy(V3), true)))
                .isEqualTo(DiscardReason.SOURCE_NOT_PEER);
        assertThat(AdvertReader.read(datagram, unicast(policy(V3), false)))
                .isInstanceOf(Accepted.class);
    }

    @Test
    void unicast_ofAPeer_mayBeForwardedWithinItsBounds() {
        IpAddress here = address("192.168.1.2");
        byte[] bytes = AdvertWriter.write(V3, SOURCE, here, ChecksumStyle.MESSAGE);
        AdvertPolicy near =
                delivered(
                        policy(V3),
                        new Delivery.Unicast(List.of(new Delivery.Peer(SOURCE, 60, 64)), true));

        assertThat(AdvertReader.read(new Datagram(SOURCE, here, 62, bytes), near))
                .isInstanceOf(Accepted.class);
        assertThat(refusal(new Datagram(SOURCE, here, 59, bytes), near))
                .isEqualTo(DiscardReason.PEER_HOP_LIMIT);
    }

    @Test
    void ownAdvert_comingBack_isDiscarded() {
        AdvertPolicy policy = policy(V3);
        AdvertPolicy ours =
                new AdvertPolicy(
                        policy.version(),
                        policy.vrid(),
                        policy.interval(),
                        policy.authentication(),
                        policy.addresses(),
                        policy.addressCheck(),
                        policy.checksums(),
                        policy.delivery(),
                        false,
                        false,
                        SOURCE);

        assertThat(refusal(sent(encode(V3)), ours)).isEqualTo(DiscardReason.OWN_SOURCE);
    }

    @Test
    void reader_ofAnyBytes_neverThrowsAndKnowsEveryReason() {
        Random random = new Random(112);
        DiscardCounters counters = new DiscardCounters();
        for (int i = 0; i < Seeds.rounds(20_000); i++) {
            byte[] bytes = encode(i % 2 == 0 ? V3 : V2);
            for (int n = random.nextInt(4); n > 0; n--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            }
            bytes = Arrays.copyOf(bytes, Math.max(0, bytes.length - random.nextInt(3)));
            AdvertPolicy policy = policy(random.nextBoolean() ? V3 : V2);
            boolean repaired = bytes.length > 8 && random.nextBoolean();
            Datagram datagram = sent(repaired ? withChecksum(bytes) : bytes);
            if (AdvertReader.read(datagram, policy)
                    instanceof Discarded(DiscardReason reason, String why)) {
                counters.count(reason);
                assertThat(why).isNotEmpty();
            }
        }
        if (Seeds.isRepresentative()) {
            assertThat(counters.snapshot()).hasSize(DiscardReason.values().length);
            assertThat(counters.of(DiscardReason.CHECKSUM)).isPositive();
            assertThat(counters.of(DiscardReason.TRUNCATED)).isPositive();
            assertThat(counters.of(DiscardReason.VRID)).isPositive();
        }
    }

    private static IpAddress address(String text) {
        return Objects.requireNonNull(IpAddress.parse(text));
    }

    private static Advert advert(int vrid, int priority, int centiseconds) {
        return new Advert(
                VrrpVersion.V3,
                vrid,
                priority,
                new AdvertInterval(centiseconds),
                Authentication.NONE,
                V3.addresses());
    }

    private static byte[] encode(Advert advert) {
        return AdvertWriter.write(advert, SOURCE, GROUP, ChecksumStyle.MESSAGE);
    }

    /** Returns the message with its checksum recomputed. */
    private static byte[] withChecksum(byte[] bytes) {
        bytes[6] = 0;
        bytes[7] = 0;
        int field = InternetChecksum.field(InternetChecksum.add(0, bytes));
        bytes[6] = (byte) (field >>> 8);
        bytes[7] = (byte) field;
        return bytes;
    }

    private static Datagram sent(byte[] payload) {
        return new Datagram(SOURCE, GROUP, 255, payload);
    }

    private static DiscardReason refusal(Datagram datagram, AdvertPolicy policy) {
        AdvertResult result = AdvertReader.read(datagram, policy);
        assertThat(result).isInstanceOf(Discarded.class);
        return ((Discarded) result).reason();
    }

    private static Set<AdvertWarning> warnings(Datagram datagram, AdvertPolicy policy) {
        AdvertResult result = AdvertReader.read(datagram, policy);
        assertThat(result).isInstanceOf(Accepted.class);
        return ((Accepted) result).warnings();
    }

    private static AdvertPolicy policy(Advert of) {
        return new AdvertPolicy(
                of.version(),
                of.vrid(),
                of.interval(),
                of.authentication(),
                of.addresses(),
                AddressCheck.REFUSE,
                EnumSet.allOf(ChecksumStyle.class),
                new Delivery.Multicast(GROUP),
                false,
                false,
                null);
    }

    private static AdvertPolicy unicast(AdvertPolicy policy, boolean checkSource) {
        List<Delivery.Peer> peers = List.of(Delivery.Peer.of(SOURCE));
        return delivered(policy, new Delivery.Unicast(peers, checkSource));
    }

    private static AdvertPolicy delivered(AdvertPolicy policy, Delivery delivery) {
        return rebuilt(
                policy, policy.addresses(), policy.addressCheck(), policy.checksums(), delivery);
    }

    private static AdvertPolicy accepting(AdvertPolicy policy, Set<ChecksumStyle> styles) {
        return rebuilt(
                policy, policy.addresses(), policy.addressCheck(), styles, policy.delivery());
    }

    private static AdvertPolicy with(AdvertPolicy policy, List<IpAddress> addresses) {
        return rebuilt(
                policy, addresses, policy.addressCheck(), policy.checksums(), policy.delivery());
    }

    private static AdvertPolicy checking(AdvertPolicy policy, AddressCheck check) {
        return rebuilt(policy, policy.addresses(), check, policy.checksums(), policy.delivery());
    }

    private static AdvertPolicy rebuilt(
            AdvertPolicy policy,
            List<IpAddress> addresses,
            AddressCheck check,
            Set<ChecksumStyle> styles,
            Delivery delivery) {
        return new AdvertPolicy(
                policy.version(),
                policy.vrid(),
                policy.interval(),
                policy.authentication(),
                addresses,
                check,
                styles,
                delivery,
                policy.strict(),
                policy.addressOwner(),
                policy.ownAddress());
    }

    private static AdvertPolicy at(AdvertPolicy policy, boolean owner, boolean strict) {
        return new AdvertPolicy(
                policy.version(),
                policy.vrid(),
                policy.interval(),
                policy.authentication(),
                policy.addresses(),
                policy.addressCheck(),
                policy.checksums(),
                policy.delivery(),
                strict,
                owner,
                policy.ownAddress());
    }
}
