<?php
$app = require __DIR__ . '/../bootstrap/app.php';
$app['router']->get('/up', fn () => 'up');
$app['router']->get('/', fn () => 'rows: ' . $app['db']->table('jobs')->count());
$app['router']->put('/upload', fn () => $app['files']->put(storage_path('app/note'), request()->getContent()) ? '' : abort(500));
$app['router']->get('/upload', fn () => $app['files']->get(storage_path('app/note')));
$app->make(Illuminate\Contracts\Http\Kernel::class)->handle(Illuminate\Http\Request::capture())->send();
