"""Keys, the mouse and windows through xdotool's library, since a process for each action costs more than its frames."""

import ctypes
import time

from program import wait_for

LEFT_BUTTON, WHEEL_DOWN = 1, 5  # X11 reports the wheel as mouse buttons.
FOCUSED_WINDOW = ctypes.c_ulong(0)
CONFIGURE_NOTIFY, CLIENT_MESSAGE = 22, 33
SUBSTRUCTURE_NOTIFY_AND_REDIRECT = ctypes.c_long(1 << 19 | 1 << 20)
OVERRIDE_REDIRECT_FIELD, OVERRIDE_REDIRECT_MASK = 11, ctypes.c_ulong(1 << 9)
KEY_INTERVAL_SECONDS = 0.003  # GLFW discards a repeated key press that has the same timestamp.


@ctypes.CFUNCTYPE(ctypes.c_int, ctypes.c_void_p, ctypes.c_void_p)
def ignore_error(_display, _error):
    """A window can close between two requests, and Xlib's own handler would then end the process."""
    return 0


class TextProperty(ctypes.Structure):
    _fields_ = [("value", ctypes.c_void_p), ("encoding", ctypes.c_ulong), ("format", ctypes.c_int),
                ("length", ctypes.c_ulong)]


class ClientMessage(ctypes.Structure):
    """Padded to the size of an XEvent."""
    _fields_ = [("type", ctypes.c_int), ("serial", ctypes.c_ulong), ("send_event", ctypes.c_int),
                ("display", ctypes.c_void_p), ("window", ctypes.c_ulong), ("message_type", ctypes.c_ulong),
                ("format", ctypes.c_int), ("data", ctypes.c_long * 24)]


class ConfigureEvent(ctypes.Structure):
    """Padded to the size of an XEvent."""
    _fields_ = [("type", ctypes.c_int), ("serial", ctypes.c_ulong), ("send_event", ctypes.c_int),
                ("display", ctypes.c_void_p), ("event", ctypes.c_ulong), ("window", ctypes.c_ulong),
                ("x", ctypes.c_int), ("y", ctypes.c_int), ("width", ctypes.c_int), ("height", ctypes.c_int),
                ("padding", ctypes.c_long * 24)]


class Connection:
    def __init__(self, display):
        self.xlib = ctypes.CDLL("libX11.so.6")
        self.xlib.XOpenDisplay.restype = ctypes.c_void_p
        self.xlib.XSetErrorHandler(ignore_error)
        self.display = ctypes.c_void_p(self.xlib.XOpenDisplay(display.encode()))
        assert self.display, f"cannot open the display {display}"
        self.xlib.XDefaultRootWindow.restype = ctypes.c_ulong
        self.root = ctypes.c_ulong(self.xlib.XDefaultRootWindow(self.display))
        self.library = ctypes.CDLL("libxdo.so.3")
        self.library.xdo_new_with_opened_display.restype = ctypes.c_void_p
        self.xdo = ctypes.c_void_p(self.library.xdo_new_with_opened_display(self.display, display.encode(), True))
        self.next_key_at = 0

    def close(self):
        self.library.xdo_free(self.xdo)

    def send(self, function, *arguments):
        """Returns when the X server has carried it out."""
        assert getattr(self.library, function)(self.xdo, *arguments) == 0, f"{function} failed"
        self.xlib.XSync(self.display, False)

    def press(self, chord):
        time.sleep(max(0, self.next_key_at - time.monotonic()))
        self.send("xdo_send_keysequence_window", FOCUSED_WINDOW, chord.encode(), 0)
        self.next_key_at = time.monotonic() + KEY_INTERVAL_SECONDS

    def move_mouse(self, x, y, window=None):
        if window:
            self.send("xdo_move_mouse_relative_to_window", ctypes.c_ulong(window), x, y)
        else:
            self.send("xdo_move_mouse", x, y, 0)

    def click(self, button):
        self.send("xdo_click_window", FOCUSED_WINDOW, button)

    def request_close(self, window):
        """Asks the window manager to close the window, as a task bar does."""
        self.xlib.XInternAtom.restype = ctypes.c_ulong
        message = ClientMessage(type=CLIENT_MESSAGE, window=window, format=32,
                                message_type=self.xlib.XInternAtom(self.display, b"_NET_CLOSE_WINDOW", False))
        assert self.xlib.XSendEvent(self.display, self.root, False, SUBSTRUCTURE_NOTIFY_AND_REDIRECT,
                                    ctypes.byref(message))
        self.xlib.XSync(self.display, False)

    def announce_size(self, window, width, height):
        """Tells the window a size that it does not have yet, as a window manager may."""
        x, y = ctypes.c_int(), ctypes.c_int()
        self.xlib.XTranslateCoordinates(self.display, ctypes.c_ulong(window), self.root, 0, 0, ctypes.byref(x),
                                        ctypes.byref(y), ctypes.byref(ctypes.c_ulong()))
        event = ConfigureEvent(type=CONFIGURE_NOTIFY, event=window, window=window, x=x, y=y, width=width, height=height)
        assert self.xlib.XSendEvent(self.display, ctypes.c_ulong(window), False, ctypes.c_long(0), ctypes.byref(event))
        self.xlib.XSync(self.display, False)

    def resize_at_once(self, window, width, height):
        """Resizes the window as its window manager does, and nothing else."""
        attributes = (ctypes.c_long * 14)()  # an XSetWindowAttributes
        attributes[OVERRIDE_REDIRECT_FIELD] = True
        self.xlib.XChangeWindowAttributes(self.display, ctypes.c_ulong(window), OVERRIDE_REDIRECT_MASK, attributes)
        self.xlib.XResizeWindow(self.display, ctypes.c_ulong(window), width, height)
        self.xlib.XSync(self.display, False)

    def wait_for_window_manager(self):
        """Returns when it has handled all earlier requests. It takes them in order, so a new one shows that."""
        self.xlib.XCreateSimpleWindow.restype = ctypes.c_ulong
        black = ctypes.c_ulong(0)
        probe = ctypes.c_ulong(self.xlib.XCreateSimpleWindow(self.display, self.root, 0, 0, 1, 1, 0, black, black))
        self.xlib.XResizeWindow(self.display, probe, 2, 2)
        wait_for("the window manager", lambda: self.size_of(probe.value) == (2, 2))
        self.xlib.XDestroyWindow(self.display, probe)

    def size_of(self, window):
        width, height = ctypes.c_uint(), ctypes.c_uint()
        self.send("xdo_get_window_size", ctypes.c_ulong(window), ctypes.byref(width), ctypes.byref(height))
        return width.value, height.value

    def focused_window(self, title):
        """The window that has the keyboard if its title contains this text, otherwise None."""
        window, name = ctypes.c_ulong(), TextProperty()
        self.xlib.XGetInputFocus(self.display, ctypes.byref(window), ctypes.byref(ctypes.c_int()))
        if not self.xlib.XGetWMName(self.display, window, ctypes.byref(name)):
            return None
        text = ctypes.string_at(name.value)
        self.xlib.XFree(ctypes.c_void_p(name.value))
        return window.value if title.encode() in text else None
