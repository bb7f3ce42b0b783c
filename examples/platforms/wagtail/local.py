"""The settings of this deployment, which the production settings of `wagtail start` import."""
import os

import dj_database_url

from .base import INSTALLED_APPS

SECRET_KEY = os.environ["SECRET_KEY"]
ALLOWED_HOSTS = ["192.0.2.100", "localhost"]  # the balancers' checks use localhost
# Sessions survive a failover. The health checks replace a connection that has been closed nevertheless.
DATABASES = {"default": dj_database_url.config(conn_max_age=600, conn_health_checks=True)}
INSTALLED_APPS += ["django.contrib.postgres", "django_tasks", "django_tasks.backends.database"]
# The worker runs the tasks that name the backend "queue". With django-tasks 0.11, Wagtail cannot have it as its default.
TASKS = {
    "default": {"BACKEND": "django_tasks.backends.immediate.ImmediateBackend"},
    "queue": {"BACKEND": "django_tasks.backends.database.DatabaseBackend"},
}
LOGGING = {
    "version": 1,
    "disable_existing_loggers": False,
    "handlers": {"console": {"class": "logging.StreamHandler"}},
    "root": {"handlers": ["console"], "level": "WARNING"},
}
