"""Lets a client from OpenAPI Generator's `python` call a node's control socket.

    client = allod_control.ApiClient()
    client.rest_client.pool_manager = pool_manager("ana/control.sock")
"""
import socket

import urllib3


def pool_manager(path):
    """Sends each request to the Unix socket at `path`, whatever host its URL names."""

    class Connection(urllib3.connection.HTTPConnection):
        def connect(self):
            self.sock = socket.socket(socket.AF_UNIX)
            self.sock.connect(path)

    class Pool(urllib3.HTTPConnectionPool):
        ConnectionCls = Connection

    manager = urllib3.PoolManager()
    manager.pool_classes_by_scheme = {"http": Pool}
    return manager
