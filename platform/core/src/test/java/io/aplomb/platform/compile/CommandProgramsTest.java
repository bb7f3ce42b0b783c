package io.aplomb.platform.compile;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandProgramsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            quoteCharacter = '^',
            textBlock =
                    """
                    npm ci > npm
                    cd client && npm ci && /opt/node/bin/node build.js > npm /opt/node/bin/node
                    exec bundle exec sidekiq > bundle
                    ./configure && make > make
                    sh -c 'true && absent' && make > sh
                    . venv/bin/activate && celery worker > ^^
                    export PATH=bin && tool > ^^
                    PATH=bin tool > ^^
                    yarn install || npm install > ^^
                    absent; true > ^^
                    /srv/aplomb/files/tool > ^^
                    $TOOL run > ^^
                    """)
    void in_aLine_hasOnlyTheProgramsThatItCertainlyNeeds(String line, String programs) {
        assertThat(String.join(" ", CommandPrograms.in(line))).isEqualTo(programs);
    }
}
