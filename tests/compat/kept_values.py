"""What the current files must contain of a learner's saved ones, which named steps and options by position."""

from program import HERE, read_json

MIGRATION = HERE.parents[1] / "assets/migration"
MERGED_CARDS = {"Q12": "Q11", "Q33": "Q31", "Q38": "Q78", "Q47": "Q52"}
RECALLS = ("little", "some", "all")
FIRST_ROUTE_KEY = 1000


def without(value, *names):
    return {name: member for name, member in value.items() if name not in names}


def kept_lesson(name, saved):
    lesson = without(saved, "parts", "route_steps", "predictions", "studied")
    if "place" in saved:
        lesson["place"] = without(saved["place"], "step", "on_route")
    positions = read_json(MIGRATION / "course-0.2.0/positions.json").get(name)
    for key, right in saved.get("predictions", {}).items():
        on_route, position = divmod(int(key), FIRST_ROUTE_KEY)
        question = f"{'route' if on_route else 'beat'}.{position + 1}"
        if positions:
            question = positions["route" if on_route else "beats"][position].get("question", question)
        answers = lesson.get("answers", {})
        lesson["answers"] = {**answers, question: right or answers.get(question, False)}
    # A lesson may gain steps, which then count as studied. assert_kept() lets an object grow, but not a list.
    return {**lesson, "studied": dict.fromkeys(saved.get("studied", []))}


def kept_progress(saved):
    """To be compared with the result of with_studied_sets()."""
    cards = {}
    for card, tries in saved["cards"].items():
        kept = cards.setdefault(MERGED_CARDS.get(card, card), {})
        kept.update({day: min(recall, kept.get(day, recall), key=RECALLS.index) for day, recall in tries.items()})
    lessons = {name: kept_lesson(name, lesson) for name, lesson in saved["lessons"].items()}
    return with_current_cards({**without(saved, "lockstep_progress"), "lessons": lessons, "cards": cards})


def with_studied_sets(progress):
    lessons = {name: {**lesson, "studied": dict.fromkeys(lesson.get("studied", []))}
               for name, lesson in progress["lessons"].items()}
    return {**progress, "lessons": lessons}


def with_current_cards(value):
    if isinstance(value, dict):
        return {name: with_current_cards(member) for name, member in value.items()}
    if isinstance(value, list):
        return [with_current_cards(element) for element in value]
    return MERGED_CARDS.get(value, value)


def kept_question(saved, steps):
    step = saved["step"]["id"]
    answer = None
    if saved["option"] is not None:
        answer = {"value": steps[step]["answers"][saved["option"]]} if steps else {"question": step}
    return {"step": {"id": step}, "revealed": saved["revealed"], "answer": answer}


def assigned_option(lesson, step_id, position):
    """An assignment embeds the lesson of 0.5.0, whose options have no ids and are saved by their English labels."""
    file, = MIGRATION.glob(f"course-0.5.0/{lesson}-*.json")
    turn, = (step["turn"] for step in read_json(file)["steps"] if step["id"] == step_id)
    return (turn.get("pick") or turn["act"])[position]["label"]["en"]


def kept_place(screen):
    """The place in a lesson. For a user's lesson, only that each question has an answer."""
    saved = screen["place"]
    lesson = screen.get("document") or screen["homework"]["item"]
    steps = read_json(MIGRATION / "course-0.5.0/steps.json").get(lesson, {}).get("steps")
    place = {**saved, "step": without(saved["step"], "number")}
    if "questions" in saved:
        place["questions"] = [kept_question(question, steps) for question in saved["questions"]]
    if "outcome" in saved and "homework" in screen:
        place["outcome"] = assigned_option(lesson, saved["step"]["id"], saved["outcome"])
    elif "outcome" in saved:
        place["outcome"] = steps[saved["step"]["id"]]["options"][saved["outcome"]]
    if "sliders" in saved:
        sliders = steps[saved["step"]["id"]]["sliders"]
        place["sliders"] = [{one["id"]: one["from"] + stop * one["step"] for one, stop in zip(sliders, stops)}
                            for stops in saved["sliders"]]
    return place


def kept_resume(saved):
    screen = saved["screen"]
    if "step" in (screen.get("place") or {}):
        screen = {**screen, "place": kept_place(screen)}
    return with_current_cards({**saved, "screen": screen})
