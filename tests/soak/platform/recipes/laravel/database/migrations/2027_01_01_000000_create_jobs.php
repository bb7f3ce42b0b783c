<?php
return new class extends Illuminate\Database\Migrations\Migration {
    public function up()
    {
        app('db')->statement('CREATE TABLE jobs (id bigserial PRIMARY KEY, queue text, payload text, attempts int, reserved_at int, available_at int, created_at int)');
    }
};
