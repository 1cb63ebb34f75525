#include "base/csv.h"

#include <string>

#include "base/printable.h"
#include "support/catch.h"

using lockstep::base::csv_cell;
using lockstep::base::printable;

TEST_CASE("a CSV cell is quoted as RFC 4180 requires") {
  CHECK(csv_cell("").empty());
  CHECK(csv_cell("A-1 安娜") == "A-1 安娜");
  CHECK(csv_cell("a,b") == "\"a,b\"");
  CHECK(csv_cell("a\"b") == "\"a\"\"b\"");
  CHECK(csv_cell("a\r\nb") == "\"a\r\nb\"");
  CHECK(csv_cell("a;=1") == "\"a;=1\"");
}

TEST_CASE("a CSV cell is never a formula") {
  for (const std::string text : {"=x", "-A1", "+1", "@SUM(A1)", " =x", "＝x"}) CHECK(csv_cell(text) == "'" + text);
  CHECK(csv_cell("\t=x") == "\"'\t=x\"");
  CHECK(csv_cell("=a,b") == "\"'=a,b\"");
  CHECK(csv_cell(std::string("\0=x", 3)) == "' =x");
}

TEST_CASE("printable text has no control characters, noncharacters or invalid bytes") {
  CHECK(printable("a 锁 𠮷 \uFFFD") == "a 锁 𠮷 \uFFFD");
  CHECK(printable("a\n\x1b\x7f\u0085\u2028b") == "a     b");
  CHECK(printable("a\n\tb", "\n") == "a\n b");
  CHECK(printable("\uFFFE\uFFFF\uFDD0\U0010FFFF\xff") == "\uFFFD\uFFFD\uFFFD\uFFFD\uFFFD");
}

TEST_CASE("text that a spreadsheet would read as a value stays text") {
  for (const std::string text : {"007",   "202412345678", "1e5",    "1.50",   "3-12",     "2027/1/5", "1/2", "1 1/2",
                                 "Mar 4", "April 2001",   "4-sept", "3月4日", "12:30 PM", "$5",       "￥5", "(5)",
                                 "50%",   "１００１",     " 42",    "TRUE",   "false",    "#N/A"})
    CHECK(csv_cell(text) == "'" + text);
}

TEST_CASE("text that a spreadsheet would show unchanged gets no apostrophe") {
  for (const std::string text :
       {"0", "42", "Ann Lee 1001", "李小明 1002", "May", "Mark 4", "Ma 1001", "True Blue", "L18 (2)"})
    CHECK(csv_cell(text) == text);
}
