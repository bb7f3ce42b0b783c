from django.http import HttpResponse
from django.urls import path

from . import tasks
from .models import Done


def order(request, key):
    tasks.record.delay(key)
    return HttpResponse("queued")


def done(request):
    return HttpResponse("".join(key + "\n" for key in Done.objects.values_list("key", flat=True)))


urlpatterns = [path("up", lambda request: HttpResponse("up")), path("order/<key>", order), path("done", done)]
