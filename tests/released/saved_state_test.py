#!/usr/bin/python3
"""The saved cluster and logins of a released `gavel`, read by today's clients.   saved_state_test.py GAVEL"""

import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest
import unittest.mock

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parents[1] / "client/python"))
import gavel  # noqa: E402

GAVEL = sys.argv.pop(1)


class SavedState(unittest.TestCase):
    def setUp(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        shutil.copytree(HERE / "format-10-state", folder, dirs_exist_ok=True)
        self.enterContext(unittest.mock.patch.dict(os.environ, {"XDG_STATE_HOME": folder}, clear=True))

    def test_both_clients_choose_the_saved_cluster(self):
        shown = json.loads(subprocess.run([GAVEL, "cluster", "use", "--show", "-o", "json"], capture_output=True, check=True).stdout)
        cluster = gavel.Client()._settings.cluster
        expected = "sample", "43b7e84b250f2461", ["127.0.0.1:29420"]
        self.assertEqual((shown["cluster"], shown["id"], shown["nodes"]), expected)
        self.assertEqual((cluster.name, f"{cluster.id:x}", cluster.addresses), expected)
        self.assertEqual(cluster.key.fingerprint, "73dd-ee41-6db4-784c-5763")

    def test_python_uses_the_latest_login_or_the_named_one(self):
        for wanted, account, token in (None, "ben", "3e9573b6"), ("Ann", "ann", "0900bfa3"):
            client = gavel.Client(account=wanted)
            self.assertEqual((client.account, client._token[:4].hex(), len(client._token)), (account, token, 32))

    def test_python_sends_no_login_to_another_cluster(self):
        self.assertEqual(gavel.Client("sample", ["127.0.0.1:29420"]).account, "")


if __name__ == "__main__":
    unittest.main()
