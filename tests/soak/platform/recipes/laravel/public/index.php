<?php
$app = require __DIR__ . '/../bootstrap/app.php';
$app['router']->get('/up', fn () => 'up');
$app['router']->get('/', fn () => 'rows: ' . $app['db']->table('jobs')->count());
$app->make(Illuminate\Contracts\Http\Kernel::class)->handle(Illuminate\Http\Request::capture())->send();
