package io.aplomb.lab.cli;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.LabService;
import io.aplomb.lab.machine.MachineDisk;
import io.aplomb.lab.machine.Signal;
import java.io.IOException;

/**
 * Implements the lab commands {@code start}, {@code stop}, {@code kill}, {@code pause} and {@code
 * resume}, and those that only a drill sends.
 */
final class PowerCommands {
    private PowerCommands() {}

    /** Applies a command to a machine and returns a one-line result. */
    static String machine(String command, LabMachine machine) throws IOException {
        String name = machine.name();
        if (command.equals("start")) {
            if (machine.isOn()) {
                throw new IOException(name + " is already on");
            }
            machine.boot();
            machine.services().awaitReady();
            return name + " has booted, and its services are ready";
        }
        if (command.equals("repair")) {
            return repair(machine);
        }
        if (!machine.isOn()) {
            throw new IOException(name + " is off; `aplomb lab start " + name + "` boots it");
        }
        return switch (command) {
            case "kill" -> {
                machine.powerOff();
                yield name + " has lost its power";
            }
            case "stop" -> {
                machine.shutDown();
                yield name + " has stopped its services and is off";
            }
            case "pause" -> {
                machine.signalAll(Signal.STOP);
                yield name + " hangs: all of its processes are stopped (SIGSTOP)";
            }
            case "resume" -> {
                machine.signalAll(Signal.CONT);
                yield name + " has resumed";
            }
            case "slow-disk" -> {
                disk(machine).slow();
                yield name + " has a slow disk";
            }
            case "fill-disk" -> {
                disk(machine).fill();
                yield name + " has a full disk";
            }
            case "read-only-disk" -> {
                disk(machine).makeReadOnly();
                yield name + " has a read-only disk";
            }
            default -> throw new IllegalArgumentException("unknown lab command '" + command + "'");
        };
    }

    static MachineDisk disk(LabMachine machine) throws IOException {
        return machine.disk()
                .orElseThrow(() -> new IOException("the lab was not started with --disks"));
    }

    /** Ends every fault of a machine, and starts the services that have ended, as systemd would. */
    private static String repair(LabMachine machine) throws IOException {
        if (machine.disk().filter(MachineDisk::isReadOnly).isPresent()) {
            machine.powerOff();
        }
        if (!machine.isOn()) {
            return machine("start", machine);
        }
        if (machine.disk().isPresent()) {
            disk(machine).repair();
        }
        if (machine.isFrozen()) {
            machine.signalAll(Signal.CONT);
        }
        for (LabService service : machine.services().all()) {
            if (service.isAlive()) {
                service.process().orElseThrow().signal(Signal.CONT);
            } else if (!service.plan().once()) {
                service.start();
                service.awaitReady();
            }
        }
        return machine.name() + " has no fault";
    }

    /** Applies a command to a service and returns a one-line result. */
    static String service(String command, String name, LabService service) throws IOException {
        if (command.equals("start")) {
            service.start();
            service.awaitReady();
            return name + " runs and is ready";
        }
        if (!service.isAlive()) {
            throw new IOException(
                    name + " does not run; `aplomb lab start " + name + "` starts it");
        }
        var process = service.process().orElseThrow();
        return switch (command) {
            case "kill" -> {
                process.killAll();
                yield name + " was killed (SIGKILL)";
            }
            case "stop" -> {
                service.stop();
                yield name + " has stopped";
            }
            case "pause" -> {
                process.signal(Signal.STOP);
                yield name + " hangs (SIGSTOP)";
            }
            case "resume" -> {
                process.signal(Signal.CONT);
                yield name + " has resumed";
            }
            default -> throw new IllegalArgumentException("unknown lab command '" + command + "'");
        };
    }
}
