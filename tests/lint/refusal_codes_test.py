"""The tree passes refusal_codes.py, and each of its rules fires."""

import unittest

from refusal_codes import violations, violations_in_tree

ROW = "| `nothing_due` | The document has no balance due. |\n"
CODED = 'return fail("nothing_due"_code, "it is paid; do nothing");'


class RefusalCodes(unittest.TestCase):
    maxDiff = None

    def assert_finds(self, finding: str, path: str, source: str, page: str = "") -> None:
        self.assertIn(finding, "\n".join(violations({path: source}, page)), source)

    def test_the_tree_has_no_violation(self) -> None:
        self.assertEqual(violations_in_tree(), [])

    def test_a_listed_code_passes(self) -> None:
        self.assertEqual(list(violations({"node/house/ledger/a.cpp": CODED}, ROW)), [])

    def test_each_code_of_a_shared_row_is_checked(self) -> None:
        found = list(violations({"node/house/ledger/a.cpp": CODED}, "| `gone`, `nothing_due` | Nothing is left. |\n"))
        self.assertEqual(len(found), 1)
        self.assertIn("nothing sends the code gone", found[0])

    def test_a_refusal_without_a_code_is_found(self) -> None:
        for path, source in [("common/house/ledger/a.cpp", 'return fail("the tax code is wrong");'),
                             ("node/house/ledger/a.cpp", "return OfficeRefused{checked.error().message};"),
                             ("node/house/sale/a.cpp", 'return refused("no", Verdict::refused);'),
                             ("node/shop/a.cpp", 'return {Refusal::conflict, "no"};'),
                             ("node/gateway/a.cpp", 'return declined(call, wire::AnswerStatus::forbidden, "no");'),
                             ("client/web/a.cpp", 'return refusal(409, "refused", "no");')]:
            self.assert_finds(f"{path}:2: this refusal has no code", path, f"{CODED}\n{source}")

    def test_the_page_must_list_each_code_once(self) -> None:
        self.assert_finds("add the code nothing_due", "node/a.cpp", CODED)
        self.assert_finds("add the code late", "common/wire/sale/a.hpp", "enum class Verdict : int { accepted = 0, late = 1 };")
        self.assert_finds("add the code gone", "client/web/a.cpp", 'return refusal(410, "gone", "no");')
        self.assert_finds("nothing sends the code nothing_due", "node/a.cpp", "", ROW)
        self.assert_finds("listed twice", "node/a.cpp", CODED, ROW * 2)

    def test_a_verdict_of_any_name_has_codes_except_for_its_success(self) -> None:
        source = "enum class Withdrawal : int { withdrawn = 0, has_bids = 1 };\nstruct Withdrawn { Withdrawal verdict = {}; };"
        path = "common/wire/services/a.hpp"
        self.assert_finds("add the code has_bids", path, source)
        self.assertEqual(list(violations({path: source}, "| `has_bids` | The auction has bids. |\n")), [])

    def test_matching_a_message_is_found(self) -> None:
        for path, source in [("client/a.cpp", 'error.message.starts_with("no lot")'), ("client/a.js", "error.message?.includes('no lot')"),
                             ("client/a.cpp", "note.text.starts_with(client::kSlow)"), ("client/a.js", "hold.includes('bank line ')"),
                             ("client/a.js", "error.message === 'no lot'"), ("tools/a.py", '"no lot" in str(error)')]:
            self.assert_finds("matches the text of a message", path, source)


if __name__ == "__main__":
    unittest.main()
