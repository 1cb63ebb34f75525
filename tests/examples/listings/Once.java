/** Runs other clients' actions at one point in a listing, as if its thread had stalled there. */
class Once {
  volatile Task.Action action;

  void fire() {
    Task.Action pending = action;
    action = null;
    try {
      if (pending != null) pending.run();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }
}
