// The type rules of expressions: each function builds a term from checked operands or says why it cannot.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/common/model/expression/syntax.h"

namespace wavetank::engine::typing {

using Typed = std::expected<Term, std::string>;

Term literal(ColumnType type, int64_t value, int scale = 0);
Term make_term(Operation operation, ColumnType type, int scale, std::vector<Term> operands);
/// "an integer", "a text", …
std::string described(const Term& term);

/// Converts all terms to one type and scale. The literal null fits every type.
std::expected<void, std::string> unify(std::vector<Term>& terms, std::string_view what);

/// `symbol` is one of + - * / %.
Typed arithmetic(char symbol, Term left, Term right);
/// `symbol` is one of = == != <> < <= > >=.
Typed comparison(std::string_view symbol, Term left, Term right);
/// `operation` is kAnd, kOr or kNot.
Typed logical(Operation operation, std::vector<Term> operands);
Typed negative(Term operand);
/// The first operand is the value, the others are the list.
Typed membership(std::vector<Term> operands);
Typed like(Term text, Term pattern);
Typed conditional(Term condition, Term then, Term otherwise);
bool is_function(std::string_view name);
/// A built-in function.
Typed call(std::string_view name, std::vector<Term> arguments);

}  // namespace wavetank::engine::typing
