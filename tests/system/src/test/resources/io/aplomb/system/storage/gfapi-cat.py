"""Prints a file of a volume through libgfapi, which claims to be root, without asking glusterd.

Arguments: HOST PORT BRICK FILE [PEM CA]. With PEM, which has a key and its certificate, it uses TLS.
"""
import ctypes, os, sys, tempfile

host, port, brick, name = sys.argv[1:5]
options = {'remote-host': host, 'remote-port': port, 'remote-subvolume': brick, 'transport-type': 'tcp'}
if len(sys.argv) > 5:
    options['transport.socket.ssl-enabled'] = 'on'
    for each in 'own-cert', 'private-key':
        options['transport.socket.ssl-' + each] = sys.argv[5]
    options['transport.socket.ssl-ca-list'] = sys.argv[6]
graph = tempfile.NamedTemporaryFile('w')
graph.write('volume v\ntype protocol/client\n%send-volume\n' % ''.join('option %s %s\n' % each for each in options.items()))
graph.flush()

api = ctypes.CDLL('libgfapi.so.0')
api.glfs_new.restype = api.glfs_open.restype = ctypes.c_void_p
volume = ctypes.c_void_p(api.glfs_new(b'v'))
api.glfs_set_volfile(volume, graph.name.encode())
api.glfs_set_logging(volume, b'/dev/null', 0)
text = b'refused'
if api.glfs_init(volume) == 0:
    api.glfs_setfsuid(0)
    file = api.glfs_open(volume, name.encode(), os.O_RDONLY)
    if file:
        buffer = ctypes.create_string_buffer(100)
        api.glfs_read(ctypes.c_void_p(file), buffer, ctypes.c_size_t(99), 0)
        text = buffer.value
graph.close()
os.write(1, text)
os._exit(0)
