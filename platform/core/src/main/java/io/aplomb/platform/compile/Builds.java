package io.aplomb.platform.compile;

import io.aplomb.base.ShellQuoting;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Deployment;
import io.aplomb.platform.model.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The builds of an application that has files. Each result is named by a digest of all that its
 * command gets. Secrets are only named, so a new password needs no build.
 *
 * @param path the local path of the files
 * @param common the variables that the platform gives all of its instances
 * @param own the application's variables, with the references to the others replaced
 */
record Builds(
        Application application,
        LocalFiles files,
        String path,
        Map<String, String> common,
        Map<String, String> own) {
    /** Returns whether each machine makes a second copy of the files, in which the release runs. */
    boolean isNeeded() {
        Deployment deployment = application.deployment();
        return deployment.build().isPresent()
                || deployment.dependencies().isPresent()
                || !deployment.writable().isEmpty()
                || archive().isPresent();
    }

    /** Returns the path on the machines of the application's web archive, if it has one. */
    Optional<String> archive() {
        return Optional.of(source())
                .filter(copy ->
                        application.program() instanceof Program.Tomcat && !copy.isDirectory())
                .map(Artifact::path);
    }

    /** Returns the copy in which the application runs. */
    Artifact release() {
        if (!isNeeded()) {
            return source();
        }
        String input = archive().orElse("") + AgentCall.assignments(buildVariables());
        return LocalFiles.result(application, path, input, buildScript());
    }

    /** Returns the directory in which the dependencies are installed. */
    Optional<Artifact> dependencies() {
        return application.deployment().dependencies().map(this::directory);
    }

    private Artifact directory(Deployment.Dependencies dependencies) {
        String name = LocalFiles.inputsOf(application.name());
        String input =
                String.join(
                        "\n",
                        files.text(name),
                        files.texts().getOrDefault(LocalFiles.SYSTEMS, ""),
                        application.account().name(),
                        AgentCall.assignments(variables(dependencies)),
                        dependencies.keep().toString());
        Artifact result =
                LocalFiles.result(application, path, input, dependencies.command().line());
        return new Artifact(path, result.reader(), result.digest(), name, true);
    }

    private Artifact source() {
        return files.artifact(application, path);
    }

    Map<String, String> variables(Deployment.Dependencies dependencies) {
        Map<String, String> variables = new TreeMap<>(common);
        variables.putAll(own);
        variables.keySet().removeIf(name -> !dependencies.command().uses(name));
        return variables;
    }

    Map<String, String> buildVariables() {
        Map<String, String> variables = new TreeMap<>();
        for (Deployment.BuildCommand build : application.deployment().build().stream().toList()) {
            variables.putAll(own);
            variables.keySet().removeIf(name -> !build.uses(name));
            common.forEach(variables::putIfAbsent);
        }
        return variables;
    }

    /** The command sees only its inputs, so it fails if it needs a file that they lack. */
    String script(Deployment.Dependencies dependencies) {
        return "(to=$PWD && cd %s && /bin/cp -RP --parents -t \"$to\" -- %s) && /bin/sh -c %s && %s"
                .formatted(
                        ShellQuoting.quoted(source().directory()),
                        ShellQuoting.line(dependencies.inputs()),
                        ShellQuoting.quoted(dependencies.command().line()),
                        ShellQuoting.line(
                                ShellScripts.command("keep-dependencies.sh", dependencies.keep())));
    }

    String buildScript() {
        List<String> commands = new ArrayList<>();
        if (archive().isEmpty()) {
            commands.add("/bin/cp -RP %s/. .".formatted(ShellQuoting.quoted(source().directory())));
        }
        for (Deployment.Dependencies dependencies :
                application.deployment().dependencies().stream().toList()) {
            List<String> arguments = new ArrayList<>(dependencies.keep());
            arguments.addFirst(directory(dependencies).directory());
            commands.add(
                    ShellQuoting.line(ShellScripts.command("take-dependencies.sh", arguments)));
        }
        application
                .deployment()
                .build()
                .ifPresent(
                        build -> commands.add("/bin/sh -c " + ShellQuoting.quoted(build.line())));
        commands.add(
                OwnDirectories.linking(
                        common.getOrDefault("FILES", ""), application.deployment().writable()));
        commands.add("/bin/sync -f .");
        return String.join(" && ", commands);
    }
}
