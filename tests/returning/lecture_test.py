"""A lecture survives its presenter. $LOCKSTEP_SEED selects the stopping points (default: 1)."""

import csv
import io
import json
import os
import random
import re
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from urllib.parse import urlsplit

from desktop import Desktop, quote

TESTS = Path(__file__).resolve().parents[1]
sys.path[:0] = [str(TESTS / "classroom"), str(TESTS / "web")]
from browser import Browser  # noqa: E402
from hosted_class import Room, wait_until  # noqa: E402
from hosted_vote import Voter  # noqa: E402

NEXT, BACK = "ArrowRight", "ArrowLeft"
CLOCK = re.compile(r"(\d+) min elapsed  ·  \d\d:\d\d")
OPENING, RECAP = quote("lecture-45/parts/0/text"), quote("lecture-45/parts/7/text")
EXAMPLE = quote("lecture-45/parts/1/title")
STALE_WRITE = "L18/steps/same-stale-write"
ACCEPT, REJECT = (quote(f"{STALE_WRITE}/predict/options/{index}") for index in (0, 1))
SALE_LOST, SALE_SAFE = (quote(f"{STALE_WRITE}/turn/pick/{index}/outcomes/0/label") for index in (0, 1))


class Teacher(Desktop):
    def present(self, arguments, days=0):
        """Returns the link, if the command starts voting."""
        process = self.launch(f"present {arguments} --lang en", days)
        return process.stdout.readline().strip() if "--vote" in arguments else None

    def turn(self, *keys):
        """Presses the keys, and skips the motion after each. Returns the screen."""
        for key in keys:
            self.press(key)
            screen = self.settle(lambda _: self.press(NEXT))
        return screen

    def jump(self, part, step):
        self.press("g", BACK, "Home", *["ArrowDown"] * (part - 1), NEXT, "Home", *["ArrowDown"] * (step - 1), "Enter")
        return self.see(f"Lesson step {step} of")

    def wait_for_controls(self, shown):
        """Returns the screen. The teacher's buttons appear for a few seconds at each start."""
        def screen_if_so():
            if not shown:
                self.let_time_pass()
            screen = self.settle()
            return ("Keys" in [line["text"] for line in screen.lines]) == shown and screen
        return wait_until("the teacher's controls", screen_if_so)

    def slide(self):
        """Returns all that the audience reads but the clock, and the clock's minutes."""
        screen = self.wait_for_controls(shown=False)
        texts = [screen.title, *screen.texts]
        return [CLOCK.sub("", text) for text in texts], int(CLOCK.search(" ".join(texts))[1])

    def lecture_file(self):
        (file,) = [file for file in self.home.glob(".local/share/lockstep/lectures/*.json") if len(file.suffixes) == 1]
        return file

    def logs(self):
        return sorted(self.home.glob(".local/share/lockstep/votes/*"))

    def votes(self, log):
        return list(csv.DictReader(io.StringIO(self.output(f"votes {log}"))))


def view_of(voter):
    view = voter.view()
    return view["name"], view["ballot"]


def setUpModule():
    LectureCase.cache = unittest.enterModuleContext(tempfile.TemporaryDirectory())


class LectureCase(unittest.TestCase):
    def setUp(self):
        self.teacher = self.enterContext(Teacher("800x450"))  # Drawing in software takes most of the time.
        self.teacher.environment["XDG_CACHE_HOME"] = self.cache  # Shaders are compiled once.


class RandomStops(LectureCase):
    QUESTIONS = [(3, 8), (3, 10), (5, 8), (6, 10), (6, 14)]  # the parts and steps of the planned votes

    def vote(self, voters, cast):
        """Some of the voters vote, if a round is open."""
        for number, voter in enumerate(voters):
            ballot = voter.ballot()
            if ballot and ballot["open"] and (number == 0 or self.random.random() < 0.6):
                option = self.random.randrange(len(ballot["options"]))
                self.assertIsNone(voter.vote(option, ballot["round"]))
                cast[ballot["round"], number] = (ballot["question"], f"phone{number}", ballot["options"][option])

    def test_the_same_slide_link_voters_and_log(self):
        seed = int(os.environ.get("LOCKSTEP_SEED", 1))
        print("seed", seed)
        self.random = random.Random(seed)
        teacher, command = self.teacher, "lecture-45 --vote"
        link = teacher.present(command)
        voters, cast, minutes = [], {}, 0
        endings = self.random.sample([teacher.kill, teacher.close_window] * 2, 4)
        lengths = self.random.sample([0, 2, *(self.random.randrange(1, 8) for _ in range(2))], 4)
        stops = zip((0, 1, 365, -30), endings, lengths, self.random.sample(self.QUESTIONS, 4))
        for days, end, length, question in stops:
            voters.append(Voter(Room(link), f"phone{len(voters)}"))
            teacher.jump(*question)
            for key in [NEXT, *self.random.choices([NEXT, BACK, "o", "2"], [8, 1, 1, 1], k=length)]:
                teacher.turn(key)
                self.vote(voters, cast)
            if teacher.look().shows("comparison/left"):  # It has no clock to compare.
                teacher.turn(BACK)
            slide, views = teacher.slide()[0], [view_of(voter) for voter in voters]
            end()
            if not minutes:
                minutes = 12
                saved = teacher.lecture_file()
                saved.write_text(json.dumps({**json.loads(saved.read_text()), "elapsed": 720}))

            self.assertEqual(teacher.present(command, days), link)
            teacher.see("Resumed the lecture that began on")
            teacher.press("y")
            resumed, clock = teacher.slide()
            self.assertEqual(resumed, slide)
            self.assertEqual([view_of(voter) for voter in voters], views)
            self.assertIn(clock, range(minutes, minutes + 5))
            self.vote(voters, cast)
        teacher.press("Escape", "F5")
        self.assertGreaterEqual(teacher.slide()[1], minutes)
        (log,) = teacher.logs()
        rows = teacher.votes(log)
        self.assertCountEqual([(row["question_text"], row["name"], row["option_text"]) for row in rows], cast.values())
        self.assertEqual({(row["participant"], row["name"]) for row in rows},
                         {(str(number + 1), f"phone{number}") for _, number in cast})


class WholeLecture(LectureCase):
    def test_from_the_title_to_the_homework_with_a_restart(self):
        teacher, site = self.teacher, "https://example.org/os/lockstep.html"
        plan = json.loads((teacher.home / "lessons/lectures/lecture-45.json").read_text(encoding="utf-8"))
        plan["assignment"] = f"lessons/lectures/{plan['assignment']}"
        plan["parts"].insert(7, {"checkpoint": "6", "seed": 7, "minutes": 5, "notes": {"en": "N"},
                                 "steps": [{"step": "claim-first", "vote": "twice", "hold_counts": True,
                                            "notes": {"en": "N"}}]})
        (teacher.home / "plan.json").write_text(json.dumps(plan))
        command = f"plan.json --vote --site {site}"
        link = teacher.present(command)
        self.assertEqual(teacher.see(OPENING).items["vote/code"]["text"], link)
        voters = [Voter(Room(link), name) for name in ("Ann", "Bo", "Cy")]
        teacher.press("k")  # The lesson behind the slide takes no faults.
        example = teacher.turn(NEXT)
        self.assertTrue(example.shows(EXAMPLE) and not example.shows("vote/code"))
        self.assertTrue(teacher.turn(NEXT).shows(quote("L03/steps/shop/notes/0/text")))
        self.assertTrue(teacher.turn(BACK).shows(EXAMPLE))

        teacher.jump(5, 1)
        self.assertIn("3.3", teacher.turn(BACK).title)
        self.assertFalse(teacher.jump(6, 10).shows("vote/code"))
        self.assertTrue(teacher.turn(NEXT).shows("vote/code"))
        for voter, option in zip(voters, (0, 2, 2)):
            self.assertIsNone(voter.vote(option))
        options = voters[0].ballot()["options"]
        self.assertFalse(teacher.turn(NEXT).shows("vote/bar/1"))
        teacher.turn(NEXT)
        self.assertIsNone(voters[0].vote(1))
        result = teacher.turn(NEXT)
        self.assertFalse(result.shows("vote/code"))
        in_place = {round(item["y"]): item["text"] for name, item in result.items.items() if "caption/option" in name}
        bars = [result.items[f"vote/bar/{number}"] for number in (1, 2, 3)]
        self.assertEqual([(in_place[round(bar["y"])], bar["text"]) for bar in bars],
                         list(zip(options, ("1 → 0", "0 → 1", "2 → 0"))))
        teacher.wait_for_controls(shown=False)
        teacher.xdotool("mousemove", 300, 200)
        teacher.wait_for_controls(shown=True)
        self.assertTrue(teacher.turn("q").shows("vote/export"))

        teacher.press("g", NEXT, "End", "Enter")
        teacher.see("comparison/left")
        self.assertTrue(teacher.turn(NEXT).shows(quote("lecture-45/parts/6/title")))
        self.assertTrue(teacher.turn(NEXT, NEXT).shows("Checkpoint question 2"))
        self.assertIsNone(voters[0].vote(0))
        teacher.turn(NEXT)
        teacher.kill()
        self.assertEqual(teacher.present(command), link)
        self.assertFalse(teacher.see("Discuss with a neighbor").shows("vote/bar/1"))
        self.assertEqual(set(voters[0].ballot()), {"question", "options", "round", "open", "status", "vote"})
        self.assertEqual(teacher.turn("y", NEXT, NEXT).items["vote/bar/1"]["text"], "1 → 0")
        teacher.turn(NEXT)
        self.assertNotIn("why", voters[0].ballot())
        answer, why = teacher.turn(NEXT), voters[0].ballot()["why"]
        self.assertTrue(why and answer.shows(why[:20]))
        self.assertTrue(teacher.turn(NEXT, NEXT).shows(RECAP))
        teacher.close_window()
        self.assertEqual(teacher.present(command, days=1), link)
        teacher.see(RECAP)
        self.assertEqual(voters[0].ballot()["why"], why)
        self.assertFalse(teacher.turn("y", BACK).shows(RECAP))
        homework = teacher.turn(NEXT, NEXT)
        self.assertEqual(homework.items["slide/code"]["text"], f"{site}#homework=homework-45-v3")
        self.assertTrue(homework.shows("Challenge C04"))
        self.assertFalse(voters[0].ballot())
        teacher.close_window()
        self.assertEqual(list(teacher.home.glob(".local/share/lockstep/lectures/*.json")), [])

    def test_every_text_slide_is_large_and_whole_on_a_projector(self):
        teacher = self.enterContext(Teacher("1280x720"))
        teacher.present("lecture-90")
        wait_until("the full screen", lambda: teacher.see("presenter/keys").items["presenter/keys"]["y"] > 690)
        parts = json.loads((teacher.home / "lessons/lectures/lecture-90.json").read_text(encoding="utf-8"))["parts"]
        for place, part in enumerate(parts):
            if "text" not in part:
                continue
            teacher.press("g", BACK, "Home", *["ArrowDown"] * place, "Enter")
            for language in "en", "zh":
                teacher.see(part["title"][language])
                screen = teacher.settle()
                lines = [line for line in screen.lines if line["y"] < 680]
                self.assertEqual((screen.illegible, [line for line in lines if not line["whole"]]), ("", []))
                self.assertGreaterEqual(min(line["px"] for line in lines), 24, screen.texts)
                teacher.press("l")
        homework = json.loads((teacher.home / "lessons/lectures/homework-90-v3.json").read_text(encoding="utf-8"))
        self.assertTrue(screen.shows(homework["title"]["zh"]))
        self.assertFalse(screen.shows("#homework"))


class PhoneInABrowser(LectureCase):
    def see(self, text):
        self.phone.wait("document.body.innerText.includes(arguments[0])", text)

    def tap(self, option):
        self.phone.driver.find_element("css selector", f".option:nth-child({option})").click()

    def test_it_reconnects_by_itself_until_the_teacher_starts_afresh(self):
        teacher = self.teacher
        with ThreadPoolExecutor() as pool:
            starting = pool.submit(Browser, teacher.home / "phone", ["--lang=en"], log_requests=False)
            self.addCleanup(lambda: starting.result().close())
            link = teacher.present("L08 --vote")
            teacher.jump(1, 2)
        self.phone = starting.result()
        self.phone.driver.get(link)
        self.phone.driver.find_element("id", "name").send_keys("Ann\n")
        teacher.press(NEXT)
        self.see("Voting is open.")
        teacher.press("Escape")
        teacher.see("top/home")
        self.tap(1)
        self.see("Vote recorded.")
        teacher.press("F5")
        self.assertIn("vote/close", teacher.see("1 of 1 have voted").items)

        teacher.close_window()
        self.see("Reconnecting")
        self.tap(3)
        self.assertEqual(teacher.present("L08 --vote", days=7), link)
        self.see("Vote recorded.")
        self.phone.wait("!document.body.innerText.includes('Reconnecting')")
        self.assertIn("lecture/afresh", teacher.turn(NEXT, NEXT).items)  # It may be next week's class.
        (log,) = teacher.logs()
        self.assertEqual([(row["name"], row["option"]) for row in teacher.votes(log)], [("Ann", "3")])

        before = log.read_bytes()
        teacher.click("lecture/afresh")
        self.see("The class has ended.")
        screen = teacher.see("0 joined")
        self.assertTrue(screen.shows("Lesson step 1 of") and not screen.shows("Resumed"))
        Voter(Room(screen.items["vote/code"]["text"]), "Ann")
        teacher.jump(1, 2)
        teacher.turn(NEXT)
        self.assertEqual((len(teacher.logs()), log.read_bytes()), (2, before))


class Changes(LectureCase):
    def start_voting(self):
        """With the Vote button, on loopback. Returns the link."""
        self.teacher.press("q")
        self.teacher.click("vote/address/127.0.0.1")
        self.teacher.press("o")
        return self.teacher.see("vote/code").items["vote/code"]["text"]

    def test_the_vote_button_an_edited_lesson_and_the_last_slide(self):
        teacher = self.teacher
        lesson = json.loads((teacher.home / "lessons/L08-herd.json").read_text(encoding="utf-8"))
        (teacher.home / "own.json").write_text(json.dumps(lesson))
        teacher.present("own.json")
        ann = Voter(Room(self.start_voting()), "Ann")
        teacher.jump(1, 4)
        teacher.turn(NEXT)
        self.assertIsNone(ann.vote(1))
        teacher.kill()
        removed = lesson["segments"][0]["steps"].pop(2)
        lesson["steps"] = [step for step in lesson["steps"] if step["id"] != removed]
        for run in lesson["variants"]:
            if "steps" in run:
                run["steps"] = [step for step in run["steps"] if step != removed]
        (teacher.home / "own.json").write_text(json.dumps(lesson))

        teacher.present("own.json")
        self.assertTrue(teacher.see("1 of 1 have voted").shows("Lesson step 3 of 10"))
        self.assertEqual((ann.ballot()["open"], ann.ballot()["vote"]), (True, 1))
        teacher.press("g", "End", "Enter")
        self.assertNotIn("lecture/afresh", teacher.see("comparison/left").items)
        teacher.close_window()
        self.assertEqual(list(teacher.home.glob(".local/share/lockstep/lectures/*.json")), [])

    def test_a_loop_has_the_narration_in_the_saved_language(self):
        self.teacher.launch("open L08 --lang en")
        self.teacher.close_window()
        self.teacher.launch("present L08 --loop")
        self.assertTrue(self.teacher.settle().shows(quote("L08/steps/start/text")))

    def test_the_voted_option_is_played_and_survives_a_kill(self):
        teacher = self.teacher
        ann = Voter(Room(teacher.present("L18 --vote")), "Ann")
        teacher.jump(1, 14)
        teacher.turn(NEXT)
        self.assertIsNone(ann.vote(0))
        teacher.turn("1")
        teacher.see(SALE_LOST)
        teacher.kill()
        teacher.present("L18 --vote")
        teacher.see(SALE_LOST)
        self.assertFalse(ann.ballot()["open"])
        self.assertEqual([ACCEPT], [row["option_text"] for row in teacher.votes(teacher.logs()[0])])

    def test_a_wrong_majority_a_detour_and_a_kill_with_a_clicker(self):
        teacher = self.teacher
        room = Room(teacher.present("lecture-45 --vote"))
        voters = [Voter(room, name) for name in ("Ann", "Bo", "Cy", "Di")]
        teacher.jump(6, 14)
        teacher.turn(NEXT)
        options = voters[0].ballot()["options"]
        wrong, right = options.index(ACCEPT), options.index(REJECT)
        self.assertIsNone(voters[0].vote(right))
        teacher.press("ctrl+b")
        self.assertTrue(teacher.see("Back to the lecture").shows("The vote is still open"))
        self.assertIsNone(voters[1].vote(wrong))
        teacher.press("Escape")
        teacher.see("2 of 4 have voted")
        teacher.kill()

        teacher.launch("--lang en")
        self.assertIn("6.1, step 14", teacher.see("lecture/resume").items["lecture/resume"]["text"])
        teacher.press("1", "o", "space", "w")
        self.assertFalse(teacher.see("lecture/resume").shows(quote(f"{STALE_WRITE}/predict/ask")))
        teacher.press("PageDown")
        teacher.see("2 of 4 have voted")
        for voter in voters[2:]:
            self.assertIsNone(voter.vote(wrong))
        teacher.see("4 of 4 have voted")
        teacher.turn(NEXT)
        self.assertTrue(teacher.turn(NEXT).shows(SALE_LOST))
        self.assertTrue(teacher.turn(NEXT).shows(SALE_SAFE))
        self.assertTrue(teacher.turn(NEXT).shows("Lesson step 15 of"))
        self.assertIn("why", voters[0].ballot())

    def test_the_class_stays_for_a_second_lecture_and_its_restart(self):
        teacher = self.teacher
        link = teacher.present("lecture-45 --vote")
        Voter(Room(link), "Ann")
        teacher.see(OPENING)
        teacher.press("Escape", "ctrl+h")
        teacher.click("area/teach")
        teacher.click("teach/lecture-90")
        teacher.see("vote/code")
        teacher.kill()
        self.assertEqual(teacher.present("lecture-90 --vote"), link)

    def test_a_finished_lecture_gets_a_new_class_when_it_is_given_again(self):
        teacher = self.teacher
        link = teacher.present("lecture-45 --vote")
        Voter(Room(link), "Ann")
        teacher.see(OPENING)
        teacher.press("g", BACK, "End", "Enter")
        teacher.turn(NEXT, NEXT)
        teacher.press("Escape", "ctrl+h")
        teacher.click("area/teach")
        teacher.click("teach/lecture-45")
        screen = teacher.see("vote/code")
        self.assertFalse(screen.shows(urlsplit(link).path))
        self.assertFalse(screen.shows("open in another window"))

    def test_the_banner_of_a_resumed_lecture_leaves_the_clock_visible(self):
        teacher = self.teacher
        teacher.present("lecture-45")
        teacher.jump(5, 8)
        teacher.kill()
        teacher.present("lecture-45")
        teacher.see("lecture/afresh")
        screen = teacher.wait_for_controls(shown=False)
        status = next(line for line in screen.lines if CLOCK.search(line["text"]))
        banner = screen.items["lecture/banner"]
        least_margin = 1.5 * status["px"]  # A line has only its center, from which its right end follows.
        self.assertLess(2 * status["x"] - least_margin, banner["x"] - banner["width"] / 2)

    def test_a_vote_after_f5(self):
        teacher = self.teacher
        teacher.launch("open L08 --lang en")
        teacher.press("F5")
        teacher.jump(1, 2)
        ann = Voter(Room(self.start_voting()), "Ann")
        teacher.turn(NEXT)
        teacher.kill()
        teacher.launch("open L08 --lang en")
        teacher.press("F5")
        teacher.see("Resumed the lecture")
        self.assertIsNone(ann.vote(0))
        self.assertTrue(teacher.see("1 of 1 have voted").shows("Lesson step 2 of"))

    def test_the_teach_page_has_the_votes_of_a_killed_lecture(self):
        teacher = self.teacher
        room = Room(teacher.present("lecture-45 --vote"))
        voters = [Voter(room, name) for name in ("Ann", "Bo", "Cy")]
        teacher.jump(5, 8)
        teacher.turn(NEXT)
        for voter, option in zip(voters, (2, 2, 0)):
            self.assertIsNone(voter.vote(option))
        teacher.turn(NEXT, NEXT, NEXT)
        self.assertEqual(voters[0].ballot()["answer"], 2)
        teacher.kill()
        teacher.launch("--lang en")
        teacher.see("lecture/resume")
        teacher.press("Escape")
        teacher.click("area/teach")
        teacher.scroll_to("teach/votes/1/1")
        self.assertTrue(teacher.see("2 of 3 correct").shows("What state will B's session be in"))

    def test_a_second_window_a_damaged_file_and_fresh(self):
        teacher, command = self.teacher, "L08 --vote"
        link = teacher.present(command)
        teacher.jump(1, 3)
        first, saved = teacher.process, teacher.lecture_file()
        second = teacher.start(f"present {command} --fresh --lang en")
        self.assertNotEqual(urlsplit(second.stdout.readline()).path, urlsplit(link).path)
        wait_until("the second window", lambda: teacher.x11.focused_window("Lockstep") not in (None, teacher.window))
        teacher.see("open in another window")
        second.terminate()
        second.wait()
        self.assertEqual((first.poll(), json.loads(saved.read_text())["step"]["number"]), (None, 2))
        teacher.kill()

        saved.write_text('{"lockstep_saved_lecture": 1, "sta')
        self.assertEqual(teacher.present(command), link)
        self.assertTrue(teacher.see("cannot be read").shows("Lesson step 1 of"))
        self.assertTrue(Path(f"{saved}.damaged").exists())
        teacher.jump(1, 3)
        teacher.kill()
        self.assertNotEqual(teacher.present(command + " --fresh"), link)
        self.assertNotIn("lecture/afresh", teacher.see("Lesson step 1 of").items)


class Overview(LectureCase):
    def test_the_mouse_reaches_any_step_and_no_later_text_is_shown(self):
        def part(number, overview=None):
            """The key opens the overview by default, because a lesson's slide may have no room for its button."""
            return [overview or {"key": "g"}, {"click": f"overview/part/{number}"}, {"expect_legible": True}]
        answer = quote("L08/steps/all-wake/headline")  # in step 3, after the question of step 2
        steps = [{"language": "en"}, {"present": ["lecture-45"]},
                 *part(4, {"click": "presenter/overview"}),
                 {"expect_not_on_screen": answer}, {"click": "overview/step/3"}, {"expect_on_screen": answer},
                 *part(4), {"expect_on_screen": answer}, {"click": "overview/step/2"},
                 {"expect_enabled": "caption/option/1"}, *part(4), {"expect_not_on_screen": answer},
                 {"key": "escape"}, {"expect_on_screen": "Lesson step 2 of 11"},
                 *part(8), {"click": "overview/go"}, {"expect_on_screen": RECAP},
                 *part(1), {"click": "overview/step/1"}, {"expect_on_screen": OPENING}]
        (self.teacher.home / "script.json").write_text(json.dumps({"version": 5, "steps": steps}))
        self.teacher.output("drive script.json")


if __name__ == "__main__":
    unittest.main()
