<?php return ['default' => env('DB_CONNECTION'), 'migrations' => 'migrations', 'connections' => ['pgsql' => ['driver' => 'pgsql', 'url' => env('DB_URL'), 'prefix' => '']]];
