# Gitea as an image. node1 and node2 need the packages podman and catatonit. First: ./make-image /path/to/gitea
name: gitea
machines: {node1: 192.0.2.11, node2: 192.0.2.12, node3: 192.0.2.13}
witness: node3
entry: {address: 192.0.2.100}
applications:
  git:
    on: [node1, node2]
    spare: node2   # Gitea keeps its locks and caches in memory, so one instance gets all requests.
    image: gitea.tar
    shared: /data
    scratch: /var/lib/gitea
    release: gitea migrate
    health: /api/healthz
    limits: {memory: 1G, cpu: 200%}
    environment:
      ROOT_URL: http://192.0.2.100/
      SECRET_KEY: "{secret:gitea-key}"
database: {engine: postgresql, on: [node1, node2]}
files: {on: [node1, node2], disk: /srv/bricks, mount: /srv/shared}
