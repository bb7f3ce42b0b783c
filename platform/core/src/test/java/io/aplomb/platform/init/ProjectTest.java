package io.aplomb.platform.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.BundledText;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.yaml.YamlReader;
import io.aplomb.platform.init.project.Project;
import io.aplomb.testkit.GoldenFiles;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.nodes.Node;

class ProjectTest {
    private final Diagnostics errors = new Diagnostics();

    private static Map<String, String> usual(String framework) {
        YamlReader yaml = new YamlReader("projects.yaml", new Diagnostics());
        Node all = yaml.parse(BundledText.of(ProjectTest.class, "projects.yaml")).orElseThrow();
        Map<String, String> files = new HashMap<>();
        yaml.entries(
                        Objects.requireNonNull(yaml.entries(all, "").get(framework), framework)
                                .value(),
                        "")
                .forEach((path, entry) -> files.put(path, yaml.text(entry.value(), path)));
        return files;
    }

    private Inferred read(Map<String, String> files) {
        return new Project("Shop", ".", new FakeProject(files)).read(errors).orElseThrow();
    }

    private Inferred read(String framework, String path, String text) {
        Map<String, String> files = usual(framework);
        files.put(path, text.replace("\\n", "\n"));
        return read(files);
    }

    @Test
    void procfile_runsWithoutYarnAndPnpm_whichOnlyTheBuildHas() {
        Inferred inferred =
                read(
                        Map.of(
                                "package.json",
                                "{\"scripts\": {\"mail\": \"node mail\"}, \"dependencies\": {\"knex\": \"^3\"}}",
                                "yarn.lock",
                                "",
                                "Procfile",
                                "web: yarn start\nrelease: pnpm exec knex migrate:latest && yarn mail\nmail: Q=1 yarn run mail --all\n"));

        assertThat(errors.hasErrors()).isFalse();
        assertThat(FakeProject.file(inferred))
                .contains(
                        "command: npm run start ",
                        "knex migrate:latest && npm run mail",
                        "Q=1 npm run mail -- --all")
                .doesNotContain("pnpm");
    }

    @Test
    void strapi_whoseProcfileReplacesTheInstaller_isRefused() {
        Map<String, String> files = usual("Strapi");
        files.put("Procfile", "web: npm start\nrelease: node seed.js\n");

        Inferred _ = read(files);

        assertThat(errors.render()).contains("Procfile:", "first visitor");
    }

    @Test
    void phpSite_getsItsLibrariesFromComposer_unlessItsReleaseHasThem() {
        Map<String, String> files = usual("PHP");
        files.put("composer.json", "{\"require\": {}}");
        files.put("composer.lock", "");
        files.put("vendor/autoload.php", "");
        assertThat(FakeProject.file(read(files)))
                .contains("/vendor/*.php")
                .doesNotContain("composer install");

        files.put(".gitignore", "/vendor/");
        assertThat(FakeProject.file(read(files))).contains("composer install");

        files.put(".aplombignore", "");
        assertThat(FakeProject.file(read(files))).doesNotContain("composer install");
    }

    @Test
    void recipesOfTheManual_areWhatTheRulesWrite() throws IOException {
        Path page = ProjectDirectory.root().resolve("docs/guides/recipes.md");
        String expected = Files.readString(page);
        for (String framework :
                Project.frameworks().stream().filter(each -> !each.equals("a Procfile")).toList()) {
            Inferred inferred = read(usual(framework));
            assertThat(inferred.kind()).isEqualTo(framework);
            String file = FakeProject.file(inferred);
            Matcher block =
                    Pattern.compile(
                                    "(?s)\n## "
                                            + Pattern.quote(framework)
                                            + "\n.*?```yaml\n(.*?)```")
                            .matcher(expected);
            assertThat(block.find()).as("the recipe of " + framework).isTrue();
            expected =
                    expected.substring(0, block.start(1))
                            + file.substring(
                                            file.indexOf("applications:"),
                                            file.indexOf("alerts: none"))
                                    .replaceAll("  # .*", "")
                            + expected.substring(block.end(1));
        }
        if (GoldenFiles.isRecording()) {
            Files.writeString(page, expected);
        }
        assertThat(errors.render()).isEmpty();
        assertThat(Files.readString(page)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    Node.js     | pnpm-lock.yaml   | ``                            | run: npx --yes pnpm install --frozen-lockfile  # package.json
                    Node.js     | yarn.lock        | ``                            | run: npx --yes yarn@1 install --frozen-lockfile
                    Node.js     | yarn.lock        | __metadata:                   | yarn install --immutable &&
                    Node.js     | .nvmrc           | v24.1.0                       | 'node >= 24.1'  # .nvmrc:1
                    Node.js     | .env             | A=b\\nPORT=1\\nSTRIPE_KEY=k   | 'environment': A, STRIPE_KEY
                    Node.js     | Procfile         | web: A=b node x.js            | command: env A=b node x.js  # Procfile:1
                    Next.js     | .env             | DATABASE_URL=postgres://a/b   | engine: postgresql  # .env:1
                    Django      | .python-version  | 3.12                          | python3 >= 3.12
                    Django      | uv.lock          | ``                            | uv sync --frozen
                    Django      | shop/settings.py | \\n'django.db.backends.mysql' | engine: mariadb  # shop/settings.py:2
                    Django      | shop/celery.py   | Celery()                      | command: python3 -m celery -A shop worker
                    Django      | Procfile         | web: gunicorn shop.wsgi       | command: env gunicorn shop.wsgi
                    Django      | Procfile         | # a\\nrelease: ./migrate      | release: ./migrate  # Procfile:2
                    Django      | Procfile         | clock: ./tick                 | single: true  # Procfile:1
                    Rails       | Gemfile.lock     | `    sqlite3 (2)\\n    puma (7)` | single: true  # Gemfile.lock:1
                    Rails       | Gemfile.lock     | `    trilogy (2)\\n    puma (7)` | QUEUE_DATABASE_URL: 'trilogy://
                    Laravel     | Procfile         | web: bin/heroku-php-nginx www/ | php: www  # Procfile:1
                    Laravel     | .env.example     | DB_CONNECTION=mysql           | DB_CONNECTION: mysql
                    PHP         | htdocs/index.php | ``                            | php: htdocs
                    PHP         | composer.json    | {"ext-pgsql": "*"}            | engine: postgresql  # composer.json:1
                    Spring Boot | pom.xml          | org.springframework.boot <java.version>25 | java >= 25
                    """)
    void fileOfTheProject_changesTheResult(
            String framework, String path, String text, String expected) {
        assertThat(FakeProject.file(read(framework, path, text))).contains(expected);
        assertThat(errors.render()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Node.js     | Procfile       | web: a\\nb c                            | Procfile:2: error: this line is not NAME: COMMAND
                    Node.js     | Procfile       | web: a\\nweb: b                         | Procfile:2: error: 'web' appears twice
                    Next.js     | next.config.js | output: 'export'                        | next.config.js:1: error: with output 'export'
                    Spring Boot | pom.xml        | org.springframework.boot com.h2database | pom.xml:1: error: an embedded database
                    """)
    void projectThatCannotRun_isRefusedAtItsLine(
            String framework, String path, String text, String expected) {
        var _ = read(framework, path, text);

        assertThat(errors.render()).contains(expected);
    }

    @Test
    void settingsOfDjango_extendThoseForProduction() {
        assertThat(
                        read("Django", "shop/settings/production.py", "")
                                .newFiles()
                                .get("aplomb_settings.py"))
                .contains("from shop.settings.production import *");
    }
}
