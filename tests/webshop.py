#!/usr/bin/env python3
"""Starts a real web shop, django-oscar 4.2 as PyPI has it, on a new database that goes when it stops.

The shop sells one lamp, to guests too, and takes no payment. Shipping costs 5 to France and 15 elsewhere. Once it
answers, it prints one line of JSON with "address" and "folder", and runs until Ctrl-C or SIGTERM. All that it stores
is in that folder: the SQLite file, the mails that it sent, and its log.

The first start installs Oscar into the folder WEBSHOP_VENV, or else ~/.cache/allod-webshop.
"""
import argparse, json, os, pathlib, secrets, shutil, signal, socket, subprocess, sys, tempfile, time, venv
import urllib.error, urllib.request

PACKAGES = ["django-oscar[sorl-thumbnail]==4.2.1", "Django>=5.2,<5.3", "pycountry"]

SETTINGS = """
import oscar, pathlib
from oscar.defaults import *

HERE = pathlib.Path(__file__).parent
DEBUG = False
ALLOWED_HOSTS = ["*"]
CSRF_TRUSTED_ORIGINS = ["https://*.example"]
SITE_ID = 1
USE_TZ = True
ROOT_URLCONF = "shop_urls"
STATIC_URL = "/static/"
MEDIA_ROOT = HERE / "media"
DEFAULT_AUTO_FIELD = "django.db.models.AutoField"
DATABASES = {"default": {
    "ENGINE": "django.db.backends.sqlite3",
    "NAME": HERE / "shop.sqlite",
    "OPTIONS": {"timeout": 60, "transaction_mode": "IMMEDIATE"},
}}
INSTALLED_APPS = [*oscar.INSTALLED_APPS, "sorl.thumbnail"]
MIDDLEWARE = [
    "django.middleware.security.SecurityMiddleware",
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.middleware.common.CommonMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "django.contrib.messages.middleware.MessageMiddleware",
    "django.middleware.clickjacking.XFrameOptionsMiddleware",
    "oscar.apps.basket.middleware.BasketMiddleware",
]
TEMPLATES = [{
    "BACKEND": "django.template.backends.django.DjangoTemplates",
    "DIRS": [HERE / "templates"],
    "APP_DIRS": True,
    "OPTIONS": {"context_processors": [
        "django.template.context_processors.request",
        "django.contrib.auth.context_processors.auth",
        "django.contrib.messages.context_processors.messages",
        "oscar.apps.search.context_processors.search_form",
        "oscar.apps.checkout.context_processors.checkout",
        "oscar.core.context_processors.metadata",
    ]},
}]
AUTHENTICATION_BACKENDS = ["oscar.apps.customer.auth_backends.EmailBackend"]
HAYSTACK_CONNECTIONS = {"default": {"ENGINE": "haystack.backends.simple_backend.SimpleEngine"}}
EMAIL_BACKEND = "django.core.mail.backends.filebased.EmailBackend"
EMAIL_FILE_PATH = HERE / "mail"
LOGGING = {
    "version": 1,
    "disable_existing_loggers": False,
    "handlers": {"log": {"class": "logging.StreamHandler"}},
    "root": {"handlers": ["log"]},
}
OSCAR_SHOP_NAME = "Corner Shop"
OSCAR_DEFAULT_CURRENCY = "EUR"
OSCAR_ALLOW_ANON_CHECKOUT = True
"""

URLS = """
from decimal import Decimal
from django.apps import apps
from django.urls import include, path
from oscar.apps.shipping import methods, repository

def by_country(self, basket, shipping_addr=None, **_):
    price = Decimal(15 if shipping_addr and shipping_addr.country_id != "FR" else 5)
    return [methods.FixedPrice(price, price)]

repository.Repository.get_available_shipping_methods = by_country
urlpatterns = [
    path("i18n/", include("django.conf.urls.i18n")),
    path("", include(apps.get_app_config("oscar").urls[0])),
]
"""

MANAGE = """
import os
from django.core.management import execute_from_command_line

os.environ["DJANGO_SETTINGS_MODULE"] = "shop_settings"
execute_from_command_line()
"""

STOCK = """
from django.core.management import call_command
from oscar.test.factories import create_product

call_command("oscar_populate_countries")
create_product(title="Lamp", product_class="Goods", price=42, num_in_stock=100000)
"""


def write_project(home, folder):
    """Writes a shop's settings into a folder, and returns the command that manages it."""
    (folder / "shop_settings.py").write_text(f"{SETTINGS}SECRET_KEY = {secrets.token_urlsafe(40)!r}\n")
    (folder / "shop_urls.py").write_text(URLS)
    (folder / "manage.py").write_text(MANAGE)
    return [home / "bin/python", "-B", "-W", "ignore", folder / "manage.py"]


def installed():
    """The folder with Oscar and a stocked database. `complete` comes last, so an install cut short is done again."""
    home = pathlib.Path(os.environ.get("WEBSHOP_VENV", pathlib.Path.home() / ".cache/allod-webshop")).resolve()
    if not (home / "complete").exists():
        print(f"installing Oscar into {home} …", file=sys.stderr)
        venv.create(home, with_pip=True, clear=True)
        install = [home / "bin/pip", "install", "--quiet", "--disable-pip-version-check", *PACKAGES]
        subprocess.run(install, check=True, stdout=sys.stderr)

        (home / "stock").mkdir()
        manage = write_project(home, home / "stock")
        subprocess.run([*manage, "migrate", "-v0"], check=True, stdout=sys.stderr)
        subprocess.run([*manage, "shell", "-v0", "-c", STOCK], check=True, stdout=sys.stderr)
        (home / "complete").touch()
    return home


def wait_until_ready(url, server, log, seconds=300):
    end = time.monotonic() + seconds
    while time.monotonic() < end and server.poll() is None:
        try:
            return urllib.request.urlopen(url, timeout=seconds).close()
        except urllib.error.HTTPError:
            break
        except OSError:
            time.sleep(0.2)
    raise SystemExit(f"Oscar did not start:\n{log.read_text()[-2000:]}")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--install", action="store_true", help="only install Oscar")
    parser.add_argument("--templates", metavar="FOLDER", help="templates that take the place of Oscar's")
    options = parser.parse_args()

    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    home = installed()
    if options.install:
        return

    with tempfile.TemporaryDirectory(prefix="webshop-") as folder:
        folder = pathlib.Path(folder)
        shutil.copy(home / "stock/shop.sqlite", folder)
        if options.templates:
            shutil.copytree(options.templates, folder / "templates")
        manage = write_project(home, folder)

        with socket.socket() as probe:
            probe.bind(("127.0.0.1", 0))
            address = f"127.0.0.1:{probe.getsockname()[1]}"
        with open(folder / "log", "w") as log:
            server = subprocess.Popen([*manage, "runserver", "--noreload", "--insecure", address], stdout=log, stderr=log)
        try:
            wait_until_ready(f"http://{address}/catalogue/lamp_1/", server, folder / "log")
            print(json.dumps({"address": address, "folder": str(folder)}), flush=True)
            signal.pause()
        except KeyboardInterrupt:
            pass
        finally:
            server.terminate()
            server.wait(20)


if __name__ == "__main__":
    main()
