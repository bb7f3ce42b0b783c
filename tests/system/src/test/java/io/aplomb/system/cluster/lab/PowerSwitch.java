package io.aplomb.system.cluster.lab;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.aplomb.lab.machine.LabMachine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * Simulated power switch for {@code fence_lab}, which responds to a line {@code ACTION MACHINE}
 * with one line. A machine that is switched on boots and starts its daemon, as a real one would.
 */
final class PowerSwitch implements AutoCloseable {
    private final ServerSocketChannel listener;
    private final ClusterLab lab;
    private final List<String> commands = new CopyOnWriteArrayList<>();

    private PowerSwitch(ServerSocketChannel listener, ClusterLab lab) {
        this.listener = listener;
        this.lab = lab;
    }

    /** Starts serving until closed. */
    static PowerSwitch serve(ServerSocketChannel listener, ClusterLab lab) {
        PowerSwitch power = new PowerSwitch(listener, lab);
        Thread.ofPlatform().daemon().name("power-switch").start(power::run);
        return power;
    }

    private void run() {
        while (listener.isOpen()) {
            try (Socket client = listener.accept().socket()) {
                serve(client);
            } catch (IOException closed) {
                // The lab was closed, or a machine switched itself off.
            }
        }
    }

    private void serve(Socket client) throws IOException {
        var lines = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
        String line = lines.readLine();
        if (line != null) {
            String response = respond(line.strip());
            client.getOutputStream().write((response + "\n").getBytes(US_ASCII));
        }
    }

    private String respond(String command) throws IOException {
        String action =
                command.contains(" ") ? command.substring(0, command.indexOf(' ')) : command;
        if (action.equals("list")) {
            return lab.machines().stream().map(LabMachine::name).collect(Collectors.joining(","));
        }
        String name = command.substring(action.length()).strip();
        for (LabMachine machine : lab.machines()) {
            if (machine.name().equals(name)) {
                return execute(action, machine);
            }
        }
        return "no machine " + name;
    }

    private String execute(String action, LabMachine machine) throws IOException {
        if (action.equals("status")) {
            return machine.isOn() ? "on" : "off";
        }
        commands.add(action + " " + machine.name());
        if (!action.equals("on") && machine.isOn()) {
            machine.powerOff();
        }
        if (!action.equals("off") && !machine.isOn()) {
            lab.bootAgain(machine);
        }
        return "ok";
    }

    /** Returns the executed commands, such as {@code off n2}. */
    List<String> commands() {
        return List.copyOf(commands);
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
