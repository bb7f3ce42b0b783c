<?php echo "hello, world";
