package io.aplomb.platform.remote;

import io.aplomb.base.VersionRange;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Requirement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The search for the reasons why a platform could not run on its machines after their installation.
 * It changes nothing. The plan of a node finds most of them too, but only once everything has been
 * installed. Immutable.
 *
 * @param rebuild whether the platform comes from a backup, which has the certificate and decides
 *     the version of the database
 */
public record Examination(Desired desired, RemoteSite site, boolean rebuild) {
    /** Patterns for the signs that come with one of Aplomb's packages, under another name. */
    private static final Map<String, String> INCLUDED =
            Map.of(
                    "postgresql", "psql|pg\\w+|(create|drop|vacuum|reindex)(db|user)|user:postgres",
                    "mariadb-server", "(mariadb|mysql).*|user:mysql",
                    "mysql-server", "mysql.*|user:mysql",
                    "redis-server", "redis-.*|user:redis",
                    "php-fpm", "(php|phar).*",
                    "openssh-client", "ssh.*|scp|sftp");

    /** Returns the obstacles, each with its remedy. Without an installation, there are none. */
    public List<String> obstacles() throws IOException, InterruptedException {
        List<String> found = new ArrayList<>();
        if (site.installations().isEmpty()) {
            return found;
        }
        for (RemoteMachine machine : site.machines()) {
            // A plan leaves out a member whose daemon has been stopped.
            if (!machine.isMember()
                    || machine.hasDaemon()
                    || !machine.missingPackages().isEmpty()) {
                found.addAll(obstacles(machine, new DebianPackages(machine).offer()));
            }
        }
        return found;
    }

    /**
     * Examines a machine again after its installation. It is not known beforehand which programs an
     * application's own packages have, or which ports their services take.
     */
    public List<String> remaining(RemoteMachine before) throws IOException, InterruptedException {
        if (!installsForAnApplication(before)) {
            return List.of();
        }
        RemoteMachine after = RemoteMachine.examine(before.ssh(), before.requirements());
        return Stream.concat(
                        after.lacking().stream()
                                .filter(each -> !isRestored(each))
                                .map(Examination::lacks),
                        new PortConflicts(site.platform(), after).obstacles().stream())
                .toList();
    }

    List<String> obstacles(RemoteMachine machine, Apt.Offer offer) {
        List<String> found = new ArrayList<>();
        for (Requirement each : machine.requirements()) {
            if (!machine.lacking().contains(each)) {
                installedVersion(machine, each).ifPresent(found::add);
            } else if (each.debianPackage().isPresent() && machine.has(RemoteMachine.APT)) {
                candidate(each, offer).ifPresent(found::add);
            } else if (!isRestored(each) && !mayBeInstalled(machine, each, offer)) {
                found.add(lacks(each));
            }
        }
        offer.failure()
                .map(("apt-get update fails on " + machine.name() + ": ")::concat)
                .ifPresent(found::add);
        // A missing package is a conflict too, and so is an interrupted installation.
        if (found.isEmpty() && !machine.has(RemoteMachine.INSTALLING)) {
            offer.conflict()
                    .map(("apt cannot install the packages on " + machine.name() + ": ")::concat)
                    .ifPresent(found::add);
        }
        found.addAll(new PortConflicts(site.platform(), machine).obstacles());
        return found.stream().distinct().toList();
    }

    private static String lacks(Requirement requirement) {
        return "%s lacks %s%s"
                .formatted(requirement.machine(), requirement.what(), remedy(requirement));
    }

    private static String remedy(Requirement requirement) {
        if (requirement.isExtension()) {
            return "; install its package there, or name that in the 'packages' of an application that runs there";
        }
        return requirement.isProgram()
                ? "; name its Debian package in the application's 'packages', or install it there"
                : "";
    }

    private boolean isRestored(Requirement requirement) {
        return rebuild
                && desired.installedCertificate().filter(requirement.anyOf()::contains).isPresent();
    }

    private static boolean installsForAnApplication(RemoteMachine machine) {
        return machine.has(RemoteMachine.APT)
                && machine.lacking().stream().anyMatch(Requirement::isOfAnApplication);
    }

    private static boolean mayBeInstalled(
            RemoteMachine machine, Requirement requirement, Apt.Offer offer) {
        String sign = requirement.anyOf().getFirst();
        Optional<Boolean> isOffered =
                requirement
                        .language()
                        .flatMap(language ->
                                language.debianPackages().stream()
                                        .flatMap(name -> offer.installed(name).stream())
                                        .findFirst()
                                        .map(version -> language.isSatisfied(sign, version)));
        if (isOffered.isPresent()) {
            return isOffered.get();
        }
        String name = sign.replaceFirst("^(/usr)?/s?bin/", "");
        return installsForAnApplication(machine)
                || offer.includes(name)
                || (requirement.isExtension() && offer.includes("postgresql"))
                || machine.missingPackages().stream()
                        .anyMatch(each -> name.matches(INCLUDED.getOrDefault(each, "")));
    }

    private Optional<String> candidate(Requirement requirement, Apt.Offer offer) {
        String name = requirement.debianPackage().orElseThrow();
        Optional<PackageVersions> known = PackageVersions.of(requirement);
        Optional<String> version = offer.candidate(name);
        if (version.isPresent()) {
            return known.flatMap(each ->
                    refusal(requirement, each, version.get())
                            .map(reason ->
                                    "%s would get the package %s, but %s; %s"
                                            .formatted(
                                                    requirement.machine(),
                                                    name,
                                                    reason,
                                                    each.remedy)));
        }
        String remedy =
                offer.warning()
                        .map(warning -> "apt-get update has reported: " + warning)
                        .or(() -> known.map(each -> each.remedy))
                        .orElse("correct its name, or add a repository that has it");
        return Optional.of(
                        "the package sources of %s have no %s; %s"
                                .formatted(requirement.machine(), name, remedy))
                .filter(_ -> offer.failure().isEmpty());
    }

    /** A member keeps what it runs. Of several installed versions, one is enough. */
    private Optional<String> installedVersion(RemoteMachine machine, Requirement requirement) {
        List<String> versions = machine.versions(requirement);
        Optional<PackageVersions> known = PackageVersions.of(requirement);
        if (machine.isMember() || known.isEmpty() || versions.isEmpty()) {
            return Optional.empty();
        }
        if (known.get() == PackageVersions.MYSQL
                && versions.stream().allMatch(each -> each.contains("MariaDB"))) {
            return Optional.of(
                    "the mysqld of %s is MariaDB's; write 'engine: mariadb', or remove that package"
                            .formatted(machine.name()));
        }
        List<Optional<String>> refusals =
                versions.stream().map(each -> refusal(requirement, known.get(), each)).toList();
        return refusals.contains(Optional.<String>empty())
                ? Optional.empty()
                : Optional.of(
                        "on %s, the installed %s; remove it, and %s"
                                .formatted(
                                        machine.name(),
                                        refusals.getFirst().orElseThrow(),
                                        known.get().remedy));
    }

    private Optional<String> refusal(Requirement requirement, PackageVersions known, String text) {
        VersionRange range = known.range(text);
        return VersionRange.find(text)
                .filter(version ->
                        range.isTooOld(version)
                                || (range.isTooNew(version) && !mayBeInUse(requirement, version)))
                .map(range::refusal);
    }

    /** Returns whether existing data may need a version, since a replica must have the same. */
    private boolean mayBeInUse(Requirement requirement, String version) {
        return rebuild
                || site.platform().isRecoverySite()
                || site.machines().stream()
                        .filter(RemoteMachine::isMember)
                        .flatMap(member -> member.versions(requirement).stream())
                        .flatMap(text -> VersionRange.find(text).stream())
                        .anyMatch(used -> major(used).equals(major(version)));
    }

    private static String major(String version) {
        return version.replaceFirst("\\..*", "");
    }
}
