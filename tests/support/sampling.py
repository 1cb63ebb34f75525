"""Chooses the part of a long list that a slow test runs. See "Samples" in docs/dev/testing.md."""

import os
import random

SOAK = os.environ.get("LOCKSTEP_SOAK") == "1"
SEED = int(os.environ.get("LOCKSTEP_SEED", "1"))


def sample(items, count):
    """Returns `count` of the items, chosen by $LOCKSTEP_SEED, or all of them in a soak run."""
    items = list(items)
    if SOAK or len(items) <= count:
        return items
    print(f"Sampling {count} of {len(items)} with --seed {SEED}", flush=True)
    return random.Random(SEED).sample(items, count)
