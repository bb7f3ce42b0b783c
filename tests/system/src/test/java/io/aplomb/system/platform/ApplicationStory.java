package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

/** The steps that the tests of the example applications share, in the lab "trial". */
record ApplicationStory(PlatformLab lab) {
    static final String SITE = "http://192.0.2.100";
    static final String APP = "aplomb lab exec node2 aplomb app ";
    static final String APPLY = "aplomb apply --lab trial";

    /** Builds the platform of platform.yaml, and returns the output. */
    String up() throws Exception {
        return lab.must("aplomb lab up platform.yaml --name trial");
    }

    /** Runs curl on the client, and returns the response with its head. It must be a success. */
    String curl(String options, String path) throws Exception {
        lab.onClient("curl -fsSi %s '%s%s' >page".formatted(options, SITE, path));
        return lab.read("page");
    }

    String get(String path) throws Exception {
        return curl("", path);
    }

    /** Applies a release that must fail, and returns the output. */
    String applyBroken() throws Exception {
        PlatformLab.Outcome outcome = lab.run(APPLY);
        assertThat(outcome.exitCode()).isOne();
        return outcome.output();
    }

    /** Returns from the second release to the first, whose page lacks a text. */
    String rollBack(String application, String page, String text) throws Exception {
        assertThat(get(page)).contains(text);
        lab.must(APP + "rollback " + application);
        assertThat(get(page)).doesNotContain(text);
        return lab.must(APP + "releases %s | grep '^3 .* yes'".formatted(application));
    }
}
