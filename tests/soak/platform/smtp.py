"""An SMTP server like a provider's: it demands STARTTLS and a login, and appends each subject to a file.

    smtp.py ADDRESS CERTIFICATE KEY PASSWORD_FILE OUTPUT
"""
import email, email.policy, pathlib, signal, ssl, sys

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult

address, certificate, key, password, output = sys.argv[1:]


def authenticate(server, session, envelope, mechanism, login):
    return AuthResult(success=login.password == pathlib.Path(password).read_bytes(), handled=False)


class Mailbox:
    async def handle_DATA(self, server, session, envelope):
        message = email.message_from_bytes(envelope.content, policy=email.policy.default)
        with open(output + ".bodies", "a") as file:
            print(message.get_content(), file=file)
        with open(output, "a") as file:
            print(message["Subject"], file=file)
        return "250 accepted"


context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(certificate, key)
Controller(Mailbox(), hostname=address, port=587, server_hostname="smtp.test", ready_timeout=60, tls_context=context,
           require_starttls=True, authenticator=authenticate, auth_required=True).start()
signal.pause()
