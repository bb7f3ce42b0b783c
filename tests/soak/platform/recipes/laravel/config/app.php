<?php
$parts = ['Bus\Bus', 'Cache\Cache', 'Database\Database', 'Encryption\Encryption', 'Filesystem\Filesystem', 'Foundation\Providers\ConsoleSupport', 'Queue\Queue'];
return ['env' => 'production', 'key' => env('APP_KEY'), 'providers' => array_map(fn ($part) => "Illuminate\\{$part}ServiceProvider", $parts)];
