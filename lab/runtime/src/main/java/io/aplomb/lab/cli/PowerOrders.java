package io.aplomb.lab.cli;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.LabService;
import io.aplomb.lab.machine.Signal;
import java.io.IOException;

/** Orders that end, start or stop something: {@code kill}, {@code start} and their like. */
final class PowerOrders {
    private PowerOrders() {}

    /** What befalls a machine: its name in the order, told in a line. */
    static String machine(String order, LabMachine machine) throws IOException {
        String name = machine.name();
        if (order.equals("start")) {
            if (machine.isOn()) {
                throw new IOException(name + " is on already");
            }
            machine.boot();
            machine.services().awaitReady();
            return name + " has booted, and its services are ready";
        }
        if (!machine.isOn()) {
            throw new IOException(name + " is off; `aplomb lab start " + name + "` boots it");
        }
        return switch (order) {
            case "kill" -> {
                machine.powerOff();
                yield name + " has lost its power";
            }
            case "stop" -> {
                machine.services().stopAll();
                machine.powerOff();
                yield name + " has ended its services and is off";
            }
            case "pause" -> {
                machine.signalAll(Signal.STOP);
                yield name + " hangs: all of its processes are stopped (SIGSTOP)";
            }
            case "resume" -> {
                machine.signalAll(Signal.CONT);
                yield name + " goes on where it was";
            }
            default -> throw new IllegalArgumentException("a lab knows no '" + order + "'");
        };
    }

    /** What befalls a service. */
    static String service(String order, String name, LabService service) throws IOException {
        if (order.equals("start")) {
            service.start();
            service.awaitReady();
            return name + " runs and is ready";
        }
        if (!service.isAlive()) {
            throw new IOException(name + " does not run; `aplomb lab start " + name + "` does it");
        }
        var process = service.process().orElseThrow();
        return switch (order) {
            case "kill" -> {
                process.killAll();
                yield name + " was killed (SIGKILL)";
            }
            case "stop" -> {
                service.stop();
                yield name + " was asked to end, and has";
            }
            case "pause" -> {
                process.signal(Signal.STOP);
                yield name + " hangs (SIGSTOP)";
            }
            case "resume" -> {
                process.signal(Signal.CONT);
                yield name + " goes on where it was";
            }
            default -> throw new IllegalArgumentException("a lab knows no '" + order + "'");
        };
    }
}
