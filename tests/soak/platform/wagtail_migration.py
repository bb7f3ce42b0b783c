"""The migration of the second release in WagtailSoak. It fails if it runs twice, or without the extension."""
from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("home", "0002_create_homepage")]
    operations = [migrations.RunSQL("CREATE TABLE second_release AS SELECT unaccent('été')")]
