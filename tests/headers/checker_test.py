"""Records a small release, edits it, and verifies that released_test.py rejects exactly the incompatible edits."""

import contextlib
import io
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import listing
import released_test
from record import record
from unit import Tree

HEADER = """#pragma once
namespace lockstep::shop {
enum class Color { kRed, kBlue };
using Count = int;
constexpr int kLimit = 3;
struct Item { int price; int stock; };
struct Tag {};
class Cart : public Tag {
 public:
  Cart(int size);
  int total() const;
  static Cart empty();
 protected:
  int size_;
 private:
  int secret();
};
struct Listener { virtual void changed(int count); };
long order(long id, int count = 1);
void cancel(int id);
void cancel(const char* name);
constexpr int twice(int n) { return 2 * n; }
template <class T> T larger(T a, T b);
}
"""

# The text before and after the edit, and the name that must be reported.
INCOMPATIBLE = [
    ("long order(long id, int count = 1);", "", "order"),
    ("void cancel(const char* name);", "", "cancel"),
    ("count = 1", "count", "order"),
    ("long id", "int id", "order"),
    ("long order", "bool order", "order"),
    ("constexpr int twice", "inline int twice", "twice"),
    (", kBlue", "", "Color::kBlue"),
    ("Count = int", "Count = char", "Count"),
    ("constexpr int kLimit = 3", "extern const int kLimit", "kLimit"),
    ("struct Item { int price; int stock; };", "struct Item;", "Item"),
    ("int stock;", "", "Item::stock"),
    ("int stock;", "float stock;", "Item::stock"),
    ("int stock;", "int tax; int stock;", "Item"),
    ("int price; int stock;", "int stock; int price;", "Item"),
    (" : public Tag", "", "Cart"),
    ("Cart(int", "explicit Cart(int", "Cart"),
    ("int secret();", "Cart(const Cart&);", "Cart"),
    ("total() const", "total()", "Cart::total"),
    ("int total", "private: int total", "Cart::total"),
    ("static Cart", "Cart", "Cart::empty"),
    ("protected:", "private:", "Cart::size_"),
    ("changed(int count)", "changed(int count, int more = 0)", "Listener::changed"),
    ("virtual void", "virtual void closed() = 0; virtual void", "Listener"),
    ("T a, T b", "T a, T b, T c", "larger"),
    ("template <class T> T larger(T a, T b);", "", "larger"),
]
COMPATIBLE = [
    ("count = 1", "count = 1, bool urgent = false"),
    ("void cancel(int id)", "bool cancel(long number)"),
    ("kBlue", "kBlue, kGreen"),
    ("int stock;", "int stock; int tax;"),
    ("int secret();", ""),
    ("struct Item { int price; int stock; };", "struct Article { int price; int stock; }; using Item = Article;"),
    ("long order(long id, int count = 1);", "namespace v2 { long order(long id, int count = 1); } using v2::order;"),
    ("class Cart : public Tag {\n public:\n  Cart(int size);\n  int total() const;",
     "struct Sum { int total() const; }; class Cart : public Tag, public Sum { public: Cart(int size);"),
    ("T a, T b", "T first, T second, bool strict = false"),
]


class Checker(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch("released_test.platform_flags", return_value=[]))
        self.released = listing.Listing()
        self.write("app/shop/cart.h", HEADER)
        self.write("app/shop/other.h", "")
        self.release("1")

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text, encoding="utf-8")

    def release(self, number):
        tree = Tree(self.root, self.root / "scratch")
        record(tree, tree.headers(), number, self.released)
        listing.write(self.released, self.root / "lists/linux")

    def edit(self, before, after):
        self.assertIn(before, HEADER)
        self.write("app/shop/cart.h", HEADER.replace(before, after))

    def expect(self, status, message="broken: 0", *options):
        with contextlib.redirect_stdout(io.StringIO()) as output:
            actual = released_test.main(["linux", f"--root={self.root}", f"--lists={self.root / 'lists'}", *options])
        self.assertEqual(actual, status, output.getvalue())
        self.assertRegex(output.getvalue(), message)

    def test_list_is_read_as_written(self):
        self.assertEqual(listing.read(self.root / "lists/linux"), self.released)

    def test_working_directory_is_not_searched(self):
        self.write("elsewhere/shop/cart.h", "#error")
        with contextlib.chdir(self.root / "elsewhere"):
            self.expect(0)

    def test_incompatible_edits_fail(self):
        for before, after, name in INCOMPATIBLE:
            with self.subTest(before=before, after=after):
                self.edit(before, after)
                self.expect(1, rf"lockstep::shop::{name}:?\s")

    def test_compatible_edits_pass(self):
        for before, after in COMPATIBLE:
            with self.subTest(before=before, after=after):
                self.edit(before, after)
                self.expect(0)

    def test_moved_declaration_must_stay_reachable(self):
        for moved, left in [("void cancel(int id);", ""), ("using Count = int;", ""),
                            ("template <class T> T larger(T a, T b);", ""),
                            ("struct Item { int price; int stock; };", "struct Item;")]:
            with self.subTest(moved):
                self.write("app/shop/other.h", f"#pragma once\nnamespace lockstep::shop {{ {moved} }}")
                self.edit(moved, left)
                self.expect(1, "not reachable through shop/cart.h")
                self.edit(moved, '}\n#include "shop/other.h"\nnamespace lockstep::shop {')
                self.expect(0)

    def test_moved_header_needs_forwarding_or_an_adapter(self):
        (self.root / "app/shop/cart.h").rename(self.root / "app/shop/basket.h")
        self.expect(1, "missing: shop/cart.h")
        self.write("compat/moved_headers.txt", "shop/cart.h shop/basket.h\n")
        self.expect(0)
        self.write("compat/moved_headers.txt", "")
        self.write("compat/shop/cart.h", '#include "shop/basket.h"\n')
        self.expect(0)

    def test_header_that_does_not_compile_fails(self):
        self.write("app/shop/other.h", '#include "gone.h"\n')
        self.expect(1, "gone.h")

    def test_declaration_needs_a_definition(self):
        definitions = ["Cart::Cart(int) {}", "int Cart::total() const { return 0; }", "void cancel(int) {}",
                       "Cart Cart::empty() { return 0; }", "void Listener::changed(int) {}",
                       "long order(long, int) { return 0; }", "void cancel(const char*) {}"]
        for missing in (0, 3):
            self.write("cart.cpp", f"{HEADER} namespace lockstep::shop {{ {' '.join(definitions[missing:])} }}")
            subprocess.run("c++ -w -c cart.cpp && ar rc cart.a cart.o", shell=True, cwd=self.root, check=True)
            self.expect(int(missing > 0), f"broken: {missing}", f"--libraries={self.root}")

    def test_listed_difference_must_be_between_releases(self):
        self.write("lists/linux-differences.txt", "function lockstep::shop::order\n")
        self.expect(1, "not a difference")
        self.edit("long order", "bool order")
        self.expect(1, "broken: 1")
        self.release("4")
        self.expect(0)
        self.edit("long order(long id, int count = 1);", "")
        self.expect(1, "broken: 1")


if __name__ == "__main__":
    unittest.main()
