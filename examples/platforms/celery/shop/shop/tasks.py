import time

from celery import shared_task

from .models import Done


def work(key):
    time.sleep(0.2)
    Done.objects.create(key=key)


@shared_task
def tick():
    pass


@shared_task
def record(key):
    work(key)
