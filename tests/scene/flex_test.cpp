// Properties of the layout tree, on seeded random trees.
#include "scene/flex/flex.h"

#include <random>
#include <string>

#include "support/catch.h"

namespace lockstep::flex_test {
namespace {

constexpr float kTolerance = 0.01F;

class RandomTrees {
 public:
  explicit RandomTrees(uint64_t seed) : bits_(seed) {}

  flex::Node tree(int depth, const std::string& id = "root") {
    flex::Node node = {id, extent(), extent(), bits_() % 2 == 0 ? flex::Direction::kRow : flex::Direction::kColumn};
    node.padding = {length(8), length(8)};
    node.gap = length(6);
    const uint64_t count = depth > 0 ? bits_() % 5 : 0;
    for (uint64_t index = 0; index < count; ++index)
      node.children.push_back(tree(depth - 1, id + "/" + std::to_string(index)));
    return node;
  }
  float length(uint64_t most) { return static_cast<float>(bits_() % (most + 1)); }

 private:
  flex::Extent extent() {
    flex::Extent one = {length(40), length(120), length(2)};
    if (bits_() % 3 == 0) one.most = length(150);
    return one;
  }

  std::mt19937_64 bits_;
};

void check_nesting(const flex::Node& node, const flex::Solution& solution) {
  const scene::Rect outer = solution.at(node.id).inset(-kTolerance);
  const bool is_row = node.direction == flex::Direction::kRow;
  float end = is_row ? outer.x : outer.y;
  for (const flex::Node& child : node.children) {
    const scene::Rect rect = solution.at(child.id);
    INFO(child.id);
    CHECK((rect.w >= 0 && rect.h >= 0));
    CHECK((outer.contains({rect.x, rect.y}) && outer.contains({rect.right(), rect.bottom()})));
    CHECK((is_row ? rect.x : rect.y) >= end - kTolerance);
    end = is_row ? rect.right() : rect.bottom();
    check_nesting(child, solution);
  }
}

}  // namespace

TEST_CASE("flex: children stay inside their parent and apart, in any area") {
  for (uint64_t seed = 0; seed < 300; ++seed) {
    CAPTURE(seed);
    RandomTrees random(seed);
    const flex::Node root = random.tree(3);
    const scene::Rect area = {random.length(50), random.length(50), random.length(1500), random.length(1500)};
    const flex::Solution solution = flex::solve(root, area);
    check_nesting(root, solution);
    CHECK(solution == flex::solve(root, area));
  }
}

TEST_CASE("flex: a tree fits into its least size, and not into less") {
  for (uint64_t seed = 0; seed < 300; ++seed) {
    CAPTURE(seed);
    const flex::Node root = RandomTrees(seed).tree(3);
    const scene::Size least = flex::least_size(root);
    CHECK(flex::fits(root, flex::solve(root, {0, 0, least.w, least.h})));
    if (least.w >= 2) CHECK_FALSE(flex::fits(root, flex::solve(root, {0, 0, least.w - 2, least.h})));
  }
}

TEST_CASE("flex: a widened tree has room for both trees") {
  for (uint64_t seed = 0; seed < 100; ++seed) {
    CAPTURE(seed);
    RandomTrees random(seed);
    const flex::Node one = random.tree(2);
    flex::Node other = one;
    for (flex::Node& child : other.children) child.width.least = random.length(200);
    REQUIRE(flex::has_same_shape(one, other));
    flex::Node both = one;
    flex::widen(both, other);
    const scene::Size least = flex::least_size(both);
    const flex::Solution solution = flex::solve(both, {0, 0, least.w, least.h});
    CHECK(flex::fits(one, solution));
    CHECK(flex::fits(other, solution));
  }
}

TEST_CASE("flex: siblings get their preferred sizes, and share the rest by weight up to their limits") {
  const flex::Node row = {.direction = flex::Direction::kRow,
                          .children = {{"a", {10, 40, 1}}, {"b", {10, 20, 3}}, {"c", {10, 10, 4, 20}}}};
  const flex::Solution solution = flex::solve(row, {0, 0, 160, 10});
  CHECK(solution.at("a").w == Approx(60));
  CHECK(solution.at("b").w == Approx(80));
  CHECK(solution.at("c").w == Approx(20));
}

}  // namespace lockstep::flex_test
