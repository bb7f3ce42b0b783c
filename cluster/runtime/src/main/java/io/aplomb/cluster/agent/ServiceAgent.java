package io.aplomb.cluster.agent;

import java.util.Optional;
import java.util.Set;

/**
 * Agents of class {@code service}: the systemd unit of that name if there is one, otherwise the
 * init script.
 */
final class ServiceAgent implements Agent {

    private final SystemdAgent units;
    private final InitScriptAgent scripts;

    ServiceAgent(SystemdAgent units, InitScriptAgent scripts) {
        this.units = units;
        this.scripts = scripts;
    }

    private Agent of(AgentCall call, Interruption interruption) {
        return units.hasUnit(call, interruption) ? units : scripts;
    }

    @Override
    public AgentResult perform(AgentCall call, Interruption interruption)
            throws InterruptedException {
        return of(call, interruption).perform(call, interruption);
    }

    @Override
    public Optional<EmergencyStopPlan> emergencyStopPlan(AgentCall call) {
        return of(call, new Interruption()).emergencyStopPlan(call);
    }

    @Override
    public Set<Integer> mainProcesses(AgentCall call) {
        return of(call, new Interruption()).mainProcesses(call);
    }
}
