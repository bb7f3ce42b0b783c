<?php
// The application of tests/soak/debian-upgrade. It writes a number to the database, the shared files and Redis, and lists them.
set_error_handler(fn($level, $message) => throw new ErrorException($message));

function database(): PDO {
    $driver = str_starts_with(getenv('DATABASE_URL'), 'mysql') ? 'mysql' : 'pgsql';
    $source = sprintf('%s:host=%s;port=%s;dbname=%s', $driver, getenv('DATABASE_HOST'), getenv('DATABASE_PORT'), getenv('DATABASE_NAME'));
    return new PDO($source, getenv('DATABASE_USER'), getenv('DATABASE_PASSWORD'));
}

// Runs a command whose reply is a number, or a string without line breaks.
function redis(string $command): string {
    $socket = fsockopen(getenv('REDIS_HOST'), (int) getenv('REDIS_PORT'));
    fwrite($socket, 'AUTH ' . getenv('REDIS_PASSWORD') . "\r\n$command\r\n");
    fgets($socket);
    $reply = fgets($socket);
    return match ($reply[0]) {
        ':' => $reply,
        '$' => trim(fgets($socket)),
        default => throw new RuntimeException($reply),
    };
}

if (isset($_GET['create'])) {
    database()->exec('CREATE TABLE ledger (number varchar(20) PRIMARY KEY)');
} elseif (isset($_GET['write'])) {
    $number = (int) $_GET['write'];
    database()->exec("INSERT INTO ledger VALUES ('$number')");
    $file = fopen(getenv('FILES') . "/$number", 'w');
    fwrite($file, "$number") && fsync($file) && fclose($file) or throw new RuntimeException('cannot write the file');
    redis("APPEND ledger $number,");
    echo 'written';
} elseif (isset($_GET['list'])) {
    echo implode("\n", match ($_GET['list']) {
        'database' => database()->query('SELECT number FROM ledger')->fetchAll(PDO::FETCH_COLUMN),
        'files' => array_map('file_get_contents', glob(getenv('FILES') . '/*')),
        'redis' => explode(',', redis('GET ledger')),
    });
} elseif (isset($_GET['versions'])) {
    echo 'php ', PHP_VERSION, ' database ', database()->getAttribute(PDO::ATTR_SERVER_VERSION);
}
