from django.contrib import admin, auth
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.http import HttpResponse, HttpResponseForbidden
from django.urls import path
from django.views.decorators.csrf import csrf_exempt


@csrf_exempt
def login(request):
    auth.login(request, auth.authenticate(username=request.POST["name"], password=request.POST["password"]))
    return HttpResponse()


@csrf_exempt
def upload(request, name):
    if not request.user.is_authenticated:
        return HttpResponseForbidden()
    return HttpResponse(default_storage.url(default_storage.save(name, ContentFile(request.body))))


urlpatterns = [
    path("admin/", admin.site.urls),
    path("login", login),
    path("me", lambda request: HttpResponse(request.user.get_username())),
    path("count", lambda request: HttpResponse(auth.get_user_model().objects.count())),
    path("files/<slug:name>", upload),
]
