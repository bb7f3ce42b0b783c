<?php
// Debian's package stands in for the one that Composer would download.
require_once '/usr/share/php/Illuminate/autoload.php';
