// Links only lockstep_scene. Argument: a lesson.
#include "course/reading.h"

int main(int count, char** arguments) { return count == 2 && lockstep::course::load_lesson(arguments[1]) ? 0 : 1; }
