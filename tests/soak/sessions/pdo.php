<?php
// A client of DatabaseSessionsSoak: pdo.php FIRST_KEY STOP_FILE. It inserts one key in each transaction, on one connection, and
// prints the key with the result. PDO ignores the result of the DEALLOCATE that it sends when insert() returns.
function insert(PDO $database, int $key): void
{
    $statement = $database->prepare('INSERT INTO answers VALUES (?)');
    $statement->execute([$key]);
    usleep(20000);
}

$database = new PDO('pgsql:host=127.0.0.1;dbname=app', 'app', 'app');
for ($key = (int) $argv[1], $end = time() + 7200; !file_exists($argv[2]) && time() < $end; $key++) {
    $step = 'insert';
    try {
        $database->beginTransaction();
        insert($database, $key);
        $step = 'commit';
        $database->commit();
        echo "$key success\n";
    } catch (PDOException $failure) {
        echo "$key $step {$failure->getCode()}\n";
        if ($database->inTransaction()) {
            $database->rollBack();
        }
    }
}
echo "end\n";
