"""A new user finds the program's features, and always knows where a button leads."""

import sys
import unittest
from pathlib import Path

sys.path[:0] = [str(Path(__file__).resolve().parents[2] / folder) for folder in ("gui/sandbox", "support")]
from course_files import quote  # noqa: E402
from sandbox_test import SandboxCase, keys, not_see, see  # noqa: E402

HOME = keys("ctrl+h")


def press(*items):
    return [{"click": item} for item in items]


def search(query):
    return keys("/") + [{"type": query}]


def rest_on(item):
    return [{"hover": item}, {"frames": 60}]


def overview(chapter):
    return HOME + press("home/continue", f"chapter/{chapter}")


class Features(SandboxCase):
    def test_search_offers_a_feature_by_the_words_of_its_users(self):
        features = {"Export revision sheet": ("cheat sheet", "速查表"),
                    "Test your own lock": ("how to test my lock", "怎么测试我的锁"),
                    "Larger text": ("change font size", "字体大小"),
                    "Incident drills": ("production incidents", "线上故障")}
        self.drive(*(search(query) + see(f"do/0*{name}") + keys("escape")
                     for name, queries in features.items() for query in queries),
                   search("production incident"), keys("enter"), see("drills/start"),
                   search("production incident"), keys("enter"), see("drills/start"))

    def test_a_question_that_mentions_a_feature_gets_an_answer(self):
        self.drive(search("what happens to the lock during a ZooKeeper outage"), see("found/*"), not_see("do/0"))

    def test_practice_is_reached_from_home_the_menu_and_the_last_chapter(self):
        for page, item in ("grade", "grade/path"), ("drills", "drills/start"):
            self.drive(press("top/more", f"more/{page}"), see(item), HOME, press(f"home/{page}"), see(item),
                       overview("10-production"), press(f"overview/{page}"), see(item))

    def test_a_slash_in_the_glossary_opens_the_search(self):
        self.drive(keys("g"), [{"type": "pub/sub"}], not_see("search/field"), press("glossary/field/clear"),
                   [{"type": "/"}], see("search/field"), keys("escape"), not_see("glossary/field/clear"))


class TopBar(SandboxCase):
    def test_escape_stays_at_home_and_the_name_leads_there(self):
        self.drive(keys("i"), press("top/name"), see("home/sandbox"), keys("escape"), see("home/sandbox"))

    def test_lessons_and_the_sandbox_have_the_menu(self):
        for size in [1366, 768], [390, 664]:
            self.drive([{"size": size}], press("top/more", "top/larger", "top/smaller"), keys("escape"),
                       not_see("top/larger"), see("Lesson step 1 of", "tab/more", "top/language"),
                       keys("ctrl+b"), press("top/more"), see("top/larger"))

    def test_a_phone_keeps_its_list_of_steps_and_exports_from_the_menu(self):
        self.drive([{"size": [390, 664]}], see("lesson/steps"), press("top/more", "top/take"),
                   see("take/*"))

    def test_tooltips_explain_a_page_and_leave_the_menu_free(self):
        tip = "Text size, practice"
        self.drive(keys("i"), rest_on("page/2"), see("Diagnose a production incident.  O"),
                   rest_on("top/more"), see(tip), press("top/more"), rest_on("top/more"), not_see(tip))


class Course(SandboxCase):
    def test_start_learning_opens_a_lesson_whose_recap_names_the_next(self):
        self.drive(HOME, keys("enter"), see("Lesson step 1 of", "chapter/back*Back to the path"), [{"follow": True}],
                   see(f"Up next: 2  {quote('L04/title')}"), press("chapter/back"), see("path/done/L03"))

    def test_the_sidebar_keeps_a_chapters_contents_in_view(self):
        self.drive(overview("08-*"), not_see("heading/1"), press("overview/read"), keys("end"), not_see("section/1"),
                   [{"frames": 10}], see("heading/10*Practice"), press("heading/1"), see("Redis is usually faster"))

    def test_an_overview_pictures_more_than_one_client_at_work(self):
        self.drive(overview("08-*"), [{"frames": 10}], see("page/picture", "I'm waiting"))


class Files(SandboxCase):
    def test_an_export_says_what_comes_next(self):
        self.drive(HOME, press("top/more", "more/export"), see("choose Import progress"), not_see("notice/action"),
                   press("top/more", "more/revision", "notice/action"), see("No browser could be started"))

    def test_the_import_dialog_keeps_the_page_and_offers_downloads(self):
        (self.program.home / "Downloads").mkdir()
        self.drive(keys("g"), press("top/more", "more/import"), see("glossary/field", "dialog/downloads"),
                   not_see("dialog/scenarios"), [{"type": "other"}], see("dialog/name*other"),
                   not_see("glossary/field/clear"))

    def test_folders_that_do_not_exist_are_not_offered(self):
        self.drive(HOME, press("top/more", "more/homework", "homework/open"), see("dialog/home"),
                   not_see("dialog/downloads"), not_see("dialog/documents"))

    def test_the_grader_names_the_folder_that_it_lists(self):
        name = self.program.home.name
        self.drive(HOME, press("home/continue", "page/9"), see(f"{name}/"), press("grade/browse"),
                   see(f"grade/path*{name}/"))


if __name__ == "__main__":
    unittest.main()
