import contextlib
from queue import Empty

from celery import Celery
from kombu.transport import redis


class Channel(redis.Channel):
    """Debian 12's kombu closes its connection while it waits for a task, and loses the one that arrives meanwhile."""

    def close(self):
        with contextlib.suppress(Empty):
            if self._in_poll:
                self._brpop_read()  # no consumer is left, so the task returns to its queue
        super().close()


redis.Transport.Channel = Channel

app = Celery("shop")
app.config_from_object("django.conf:settings", namespace="CELERY")
app.autodiscover_tasks()
