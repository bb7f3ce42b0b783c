package io.aplomb.balancer.haproxy.compile;

import java.util.List;

/** Validation that requires all sections to have been parsed. */
final class Validator {

    private final LoadContext load;
    private final List<ProxyDraft> proxies;

    Validator(LoadContext load, List<ProxyDraft> proxies) {
        this.load = load;
        this.proxies = proxies;
    }

    void check() {
        Findings findings = new Findings(load.diagnostics());
        new NameCheck(load, proxies, findings).check();
        load.global().httpClient.check(load.shared().resolvers, findings);
        new BindCheck(proxies, findings).check();
        checkEach();
    }

    /** Runs the checks that apply to one section at a time. */
    void checkEach() {
        Findings findings = new Findings(load.diagnostics());
        for (ProxyDraft proxy : proxies) {
            if (proxy.disabled) {
                continue;
            }
            new ProxyCheck(proxy, findings).check();
            proxy.mail.check(proxy, load.shared().mailers.keySet(), findings);
            if (proxy.hasBackend()) {
                new ServerValidator(load, proxies, proxy, findings).check();
                FastCgiCheck.check(proxy, load.shared().fastCgiApps, findings);
                ProgramCheckDirectives.check(proxy, load.global(), findings);
            }
        }
    }
}
