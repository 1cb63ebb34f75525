// Lockstep's own checks, as a plugin for clang-tidy. lint_plugin.py compiles it.
#include <clang-tidy/ClangTidyCheck.h>
#include <clang-tidy/ClangTidyModule.h>

namespace lockstep::lint {
namespace {

using namespace clang::ast_matchers;

/// A check of the code as it is written. It sees no parentheses and no implicit nodes. Nor does it see the
/// instantiations of templates, in which a fold expression becomes commas.
class SyntaxCheck : public clang::tidy::ClangTidyCheck {
 public:
  using ClangTidyCheck::ClangTidyCheck;

  auto getCheckTraversalKind() const -> decltype(ClangTidyCheck::getCheckTraversalKind()) override {
    return clang::TK_IgnoreUnlessSpelledInSource;
  }

 protected:
  /// The body of a library's macro is spelled in the library, but its arguments are spelled where it is used.
  void report(const MatchFinder::MatchResult& match, clang::SourceLocation token, llvm::StringRef message) {
    const clang::SourceLocation spelled = match.SourceManager->getSpellingLoc(token);
    if (!match.SourceManager->isInSystemHeader(spelled)) diag(spelled, message);
  }
};

/// Rejects `first(), second()`, also with an overloaded operator.
class CommaOperatorCheck final : public SyntaxCheck {
 public:
  using SyntaxCheck::SyntaxCheck;

  void registerMatchers(MatchFinder* finder) override {
    finder->addMatcher(binaryOperator(hasOperatorName(",")).bind("comma"), this);
    finder->addMatcher(cxxOperatorCallExpr(hasOverloadedOperatorName(",")).bind("comma"), this);
  }

  void check(const MatchFinder::MatchResult& match) override {
    const auto* comma = match.Nodes.getNodeAs<clang::Expr>("comma");
    report(match, comma->getExprLoc(), "comma operator; write separate statements");
  }
};

/// Rejects `condition ? first() : second()` where it has no value, or its value is not used.
class ConditionalStatementCheck final : public SyntaxCheck {
 public:
  using SyntaxCheck::SyntaxCheck;

  void registerMatchers(MatchFinder* finder) override {
    const auto found = conditionalOperator().bind("conditional");
    finder->addMatcher(compoundStmt(forEach(found)), this);
    finder->addMatcher(ifStmt(eachOf(hasInitStatement(found), hasThen(found), hasElse(found))), this);
    finder->addMatcher(forStmt(eachOf(hasLoopInit(found), hasIncrement(found), hasBody(found))), this);
    finder->addMatcher(cxxForRangeStmt(hasBody(found)), this);
    finder->addMatcher(whileStmt(hasBody(found)), this);
    finder->addMatcher(doStmt(hasBody(found)), this);
    finder->addMatcher(switchCase(has(found)), this);
    finder->addMatcher(labelStmt(has(found)), this);
    finder->addMatcher(explicitCastExpr(hasType(voidType()), hasSourceExpression(found)), this);
    finder->addMatcher(conditionalOperator(hasType(voidType())).bind("conditional"), this);
  }

  void check(const MatchFinder::MatchResult& match) override {
    const auto* conditional = match.Nodes.getNodeAs<clang::ConditionalOperator>("conditional");
    report(match, conditional->getQuestionLoc(), "conditional expression used as a statement; write if and else");
  }
};

/// Gives the checks the names that .clang-tidy enables.
class Module final : public clang::tidy::ClangTidyModule {
 public:
  void addCheckFactories(clang::tidy::ClangTidyCheckFactories& factories) override {
    factories.registerCheck<CommaOperatorCheck>("lockstep-comma-operator");
    factories.registerCheck<ConditionalStatementCheck>("lockstep-conditional-statement");
  }
};

const clang::tidy::ClangTidyModuleRegistry::Add<Module> kRegistration("lockstep", "Lockstep's own checks");

}  // namespace
}  // namespace lockstep::lint
