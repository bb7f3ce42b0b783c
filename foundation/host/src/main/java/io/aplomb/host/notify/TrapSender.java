package io.aplomb.host.notify;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.api.notify.Notification;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snmp4j.CommunityTarget;
import org.snmp4j.PDU;
import org.snmp4j.Snmp;
import org.snmp4j.Target;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.smi.Integer32;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.TimeTicks;
import org.snmp4j.smi.UdpAddress;
import org.snmp4j.smi.VariableBinding;
import org.snmp4j.transport.DefaultUdpTransportMapping;

/**
 * Sends notifications as SNMP traps of Pacemaker's MIB, with the variables in the same order as in
 * Pacemaker's {@code alert_snmp.sh}. Thread-safe.
 *
 * <p>Source: PACEMAKER-MIB; RFC 3416 section 4.2.6; RFC 2579 (DateAndTime).
 */
final class TrapSender {
    private static final int TRAP_PORT = 162;

    private static final OID NOTIFICATION = new OID("1.3.6.1.4.1.32723.1");
    private static final OID TRAP = new OID("1.3.6.1.4.1.32723.2.1");
    private static final OID SYSTEM_DATE = new OID("1.3.6.1.2.1.25.1.2");

    /** Placeholder that {@code alert_snmp.sh} sends for a missing value. */
    private static final String NO_TEXT = "n/a";

    private static final int NO_NUMBER = Integer.MAX_VALUE;
    private static final int MAX_BYTES = 256;
    private static final int CENTISECOND_MS = 10;
    private static final int TENTH_NS = 100_000_000;

    private TrapSender() {}

    static void send(Destination destination, Notification notification)
            throws UndeliveredException {
        UdpAddress address = address(destination.address());
        boolean inform = inform(destination);
        try {
            if (destination.option("version").orElse("2c").equals("3")) {
                TrapUser user = TrapUser.of(destination, notification.origin().node());
                try (Snmp snmp = user.open(transport(address))) {
                    PDU trap = populate(user.pdu(), notification);
                    snmp.send(trap, user.target(address));
                }
            } else {
                try (Snmp snmp = new Snmp(transport(address))) {
                    CommunityTarget<UdpAddress> target =
                            new CommunityTarget<>(
                                    address,
                                    new OctetString(
                                            destination.option("community").orElse("public")));
                    target.setVersion(SnmpConstants.version2c);
                    PDU pdu = populate(new PDU(), notification);
                    if (inform) {
                        target.setTimeout(destination.timeoutMs());
                        inform(snmp, pdu, target);
                    } else {
                        snmp.send(pdu, target);
                    }
                }
            }
        } catch (IOException failure) {
            throw new UndeliveredException(String.valueOf(failure.getMessage()), false);
        }
    }

    /** Returns a transport bound to an ephemeral port in the receiver's address family. */
    private static DefaultUdpTransportMapping transport(UdpAddress to) throws IOException {
        boolean ipv6 = to.getInetAddress().getAddress().length > 4;
        return new DefaultUdpTransportMapping(
                new UdpAddress(InetAddress.getByName(ipv6 ? "::" : "0.0.0.0"), 0));
    }

    /**
     * Returns whether to send an inform, which the receiver acknowledges (RFC 3416, section 4.2.7).
     */
    private static boolean inform(Destination destination) throws UndeliveredException {
        String wanted = destination.option("inform").orElse("no");
        if (!wanted.equals("yes") && !wanted.equals("no")) {
            throw new UndeliveredException("inform must be yes or no", true);
        }
        boolean inform = wanted.equals("yes");
        if (inform && destination.option("version").orElse("2c").equals("3")) {
            throw new UndeliveredException("inform=yes needs version=2c", true);
        }
        return inform;
    }

    private static void inform(Snmp snmp, PDU pdu, Target<UdpAddress> target)
            throws IOException, UndeliveredException {
        pdu.setType(PDU.INFORM);
        snmp.listen();
        PDU response = snmp.send(pdu, target).getResponse();
        if (response == null) {
            throw new UndeliveredException("the inform was not acknowledged", false);
        }
        if (response.getErrorStatus() != 0) {
            throw new UndeliveredException(response.getErrorStatusText(), true);
        }
    }

    private static UdpAddress address(String value) throws UndeliveredException {
        HostPort server = HostPort.parse(value, TRAP_PORT);
        if (server.host().isEmpty()) {
            throw new UndeliveredException("an alert by SNMP needs a recipient", true);
        }
        try {
            return new UdpAddress(InetAddress.getByName(server.host()), server.port());
        } catch (UnknownHostException unknown) {
            throw new UndeliveredException("unknown host " + server.host(), false);
        }
    }

    private static PDU populate(PDU trap, Notification notification) {
        Notification.Entry entry = notification.mainEntry();
        trap.setType(PDU.TRAP);
        long uptimeMs = ManagementFactory.getRuntimeMXBean().getUptime();
        trap.add(
                new VariableBinding(
                        SnmpConstants.sysUpTime, new TimeTicks(uptimeMs / CENTISECOND_MS)));
        trap.add(new VariableBinding(SnmpConstants.snmpTrapOID, TRAP));
        Map<String, String> fields = entry.fields();
        text(trap, 1, fields.get("node"));
        text(trap, 2, fields.get("rsc"));
        text(trap, 3, fields.get("task"));
        text(trap, 4, fields.get("desc"));
        number(trap, 5, fields.get("status"));
        number(trap, 6, fields.get("rc"));
        number(trap, 7, fields.get("target_rc"));
        text(trap, 8, fields.get("attribute_name"));
        text(trap, 9, fields.get("attribute_value"));
        trap.add(
                new VariableBinding(
                        SYSTEM_DATE,
                        new OctetString(
                                dateAndTime(
                                        Instant.ofEpochMilli(entry.atMs())
                                                .atZone(notification.origin().zone())))));
        return trap;
    }

    private static void text(PDU trap, int object, @Nullable String value) {
        byte[] bytes = (value == null || value.isEmpty() ? NO_TEXT : value).getBytes(UTF_8);
        trap.add(
                new VariableBinding(
                        new OID(NOTIFICATION).append(object),
                        new OctetString(
                                bytes.length <= MAX_BYTES
                                        ? bytes
                                        : Arrays.copyOf(bytes, MAX_BYTES))));
    }

    private static void number(PDU trap, int object, @Nullable String value) {
        trap.add(
                new VariableBinding(
                        new OID(NOTIFICATION).append(object),
                        new Integer32(value == null ? NO_NUMBER : Integer.parseInt(value))));
    }

    /**
     * Encodes a DateAndTime (RFC 2579): the year in two bytes, the month down to tenths of a
     * second, and the offset from UTC.
     */
    static byte[] dateAndTime(ZonedDateTime time) {
        int offsetMinutes = time.getOffset().getTotalSeconds() / 60;
        return new byte[] {
            (byte) (time.getYear() >> 8),
            (byte) time.getYear(),
            (byte) time.getMonthValue(),
            (byte) time.getDayOfMonth(),
            (byte) time.getHour(),
            (byte) time.getMinute(),
            (byte) time.getSecond(),
            (byte) (time.getNano() / TENTH_NS),
            (byte) (offsetMinutes < 0 ? '-' : '+'),
            (byte) (Math.abs(offsetMinutes) / 60),
            (byte) (Math.abs(offsetMinutes) % 60)
        };
    }
}
