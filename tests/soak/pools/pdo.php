<?php
// PERSISTENT STOP: runs requests with PDO until the file STOP exists. See DatabasePoolsSoak.
[, $persistent, $stop] = $argv;

function visit(bool $persistent): void
{
    $database = new PDO('mysql:host=127.0.0.1;port=6432;dbname=app', 'app', 'app', [PDO::ATTR_PERSISTENT => $persistent]);
    $database->beginTransaction();
    $database->exec('INSERT INTO visits VALUES (NULL)');
    $database->query('SELECT max(id) FROM visits')->fetchAll();
    $database->commit();
}

while (!file_exists($stop)) {
    try {
        visit($persistent === 'true');
        echo "ok\n";
    } catch (PDOException $failure) {
        echo 'failed: ', $failure->getMessage(), "\n";
    }
    usleep(random_int(0, 300000));
}
