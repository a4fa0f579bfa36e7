"""The product's cache of results, for a suite whose commands repeat simulations and whose subject is not the cache."""

import os
import tempfile
import unittest
from unittest import mock


def use_own_cache():
    """Assign it to a suite's `setUpModule`. The cache is empty at first, and ends with the suite."""
    folder = unittest.enterModuleContext(tempfile.TemporaryDirectory(prefix="wavetank-cache-"))
    unittest.enterModuleContext(mock.patch.dict(os.environ, WAVETANK_CACHE=folder))
