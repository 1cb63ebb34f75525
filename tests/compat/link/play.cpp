// Links only lockstep_play. Argument: a live trace that the simulator can reproduce.
#include <fstream>

#include "play/comparison.h"
#include "trace/json.h"

int main(int count, char** arguments) {
  if (count != 2) return 2;
  std::ifstream file(arguments[1], std::ios::binary);
  const auto recorded = lockstep::trace::read_json_lines(file, arguments[1]);
  return recorded && lockstep::play::compare(recorded.value()).agrees ? 0 : 1;
}
