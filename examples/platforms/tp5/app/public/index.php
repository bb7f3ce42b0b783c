<?php
// The exercise's application: a form that stores a name and a mail address. Aplomb sets the variables.
$database = new mysqli(
    getenv('DATABASE_HOST'), getenv('DATABASE_USER'), getenv('DATABASE_PASSWORD'), getenv('DATABASE_NAME'), (int) getenv('DATABASE_PORT'));
$database->query('CREATE TABLE IF NOT EXISTS people (id serial PRIMARY KEY, name varchar(255), email varchar(255))');
if (isset($_POST['name'], $_POST['email'])) {
    $database->prepare('INSERT INTO people (name, email) VALUES (?, ?)')->execute([$_POST['name'], $_POST['email']]);
}
?>
<!DOCTYPE html>
<html lang="en">
<meta charset="utf-8">
<title>TP5</title>
<h1>Hello from <?= htmlspecialchars(gethostname()) ?></h1>
<form method="post">
  <label>Name <input name="name" maxlength="255" required></label>
  <label>Mail <input name="email" type="email" maxlength="255" required></label>
  <button>Save</button>
</form>
<ul>
<?php foreach ($database->query('SELECT name FROM people ORDER BY id DESC LIMIT 20') as $person): ?>
  <li><?= htmlspecialchars($person['name']) ?></li>
<?php endforeach ?>
</ul>
