"""MAX_AGE HEALTH_CHECKS STOP: passes requests to a Django application until the file STOP exists. See DatabasePoolsSoak."""
import io, logging, os, random, sys, time

from django.conf import settings
from django.core.wsgi import get_wsgi_application
from django.db import connection
from django.http import HttpResponse
from django.urls import path

logging.basicConfig()
max_age, health_checks, stop = sys.argv[1:]
database = {"ENGINE": "django.db.backends.mysql", "HOST": "127.0.0.1", "PORT": 6432, "NAME": "app", "USER": "app", "PASSWORD": "app"}
database.update(CONN_MAX_AGE=int(max_age), CONN_HEALTH_CHECKS=health_checks == "True", ATOMIC_REQUESTS=True)
settings.configure(ROOT_URLCONF=__name__, SECRET_KEY="test", DATABASES={"default": database})


def visit(request):
    with connection.cursor() as cursor:
        cursor.execute("INSERT INTO visits VALUES (NULL)")
        cursor.execute("SELECT max(id) FROM visits")
    return HttpResponse()


urlpatterns = [path("", visit)]
application = get_wsgi_application()
while not os.path.exists(stop):
    request = {"REQUEST_METHOD": "GET", "PATH_INFO": "/", "wsgi.input": io.BytesIO()}
    response = application(request, lambda status, headers: None)
    response.close()
    print("ok" if response.status_code == 200 else "failed", flush=True)
    time.sleep(random.uniform(0, 0.3))
