// Evaluates literals, arithmetic, dictionaries and earlier names. Every other value is unknown, never assumed.
#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "env/limits.h"
#include "import/files/python_tokens.h"
#include "import/text.h"

namespace wavetank::imports {
namespace {

using Tokens = std::span<const PythonToken>;
/// A scalar under "", or the members of a dictionary under ".KEY".
using PythonValue = std::map<std::string, Property>;

constexpr size_t kLongestArithmetic = 100;
constexpr size_t kLongestPythonText = 200;

/// The position of the first `symbol` outside inner brackets, or the size.
size_t outer_position(Tokens tokens, std::string_view symbol) {
  size_t i = 0;
  while (i < tokens.size() && !(tokens[i].is(symbol) && tokens[i].depth == tokens.front().depth)) ++i;
  return i;
}

std::vector<Tokens> python_arguments(Tokens tokens) {
  std::vector<Tokens> parts;
  while (!tokens.empty()) {
    const size_t comma = outer_position(tokens, ",");
    if (comma > 0) parts.push_back(tokens.first(comma));
    tokens = tokens.subspan(std::min(comma + 1, tokens.size()));
  }
  return parts;
}

/// What is inside, if `tokens` are one pair of brackets that begins with `open`.
std::optional<Tokens> bracketed(Tokens tokens, std::string_view open) {
  if (tokens.size() < 2 || !tokens.front().is(open)) return {};
  if (std::ranges::count(tokens, tokens.front().depth, &PythonToken::depth) != 2) return {};
  return tokens.subspan(1, tokens.size() - 2);
}

std::optional<double> number_in(const PythonValue& value) {
  const auto scalar = value.find("");
  if (scalar == value.end() || !scalar->second.unknown.empty() || scalar->second.value.empty()) return {};
  char* end = nullptr;
  const double number = std::strtod(scalar->second.value.c_str(), &end);
  return *end == '\0' ? std::optional(number) : std::nullopt;
}

/// "task_acks_late" of "app.conf.task_acks_late".
std::string without_app(const std::string& name) {
  const size_t conf = ("." + name).find(".conf.");
  return conf == std::string::npos ? name : name.substr(conf + 5);
}

class PythonModule {
 public:
  explicit PythonModule(const TextFile& file) : file_(file) {}

  void run(const PythonStatement& statement) {
    Tokens tokens = statement.tokens;
    while (!blocks_.empty() && blocks_.back().indentation >= statement.indentation) blocks_.pop_back();
    const bool scope = tokens[0].is("class") || tokens[0].is("def");
    const size_t colon = outer_position(tokens, ":");
    if (scope || colon + 1 == tokens.size() ||
        mentions(" if elif else try except for while with ", " " + tokens[0].text + " ")) {
      blocks_.push_back({statement.indentation, !scope || conditional()});
      tokens = tokens.subspan(std::min(colon + 1, tokens.size()));
    }
    if (tokens.size() < 3 || tokens[0].kind != PythonToken::Kind::kName) return;
    if (tokens[0].is("from") && tokens.back().is("*")) return store("*", unknown(tokens));
    if (const std::optional<Tokens> arguments = bracketed(tokens.subspan(1), "("))
      return call(tokens[0].text, *arguments);
    assign(tokens);
  }

  const PythonValue& names() const { return names_; }

 private:
  struct Block {
    size_t indentation;
    bool conditional;
  };
  bool conditional() const { return !blocks_.empty() && blocks_.back().conditional; }

  PythonValue scalar(Tokens at, const std::string& text, const char* why_unknown = "") const {
    return {{"", {"", text.substr(0, kLongestPythonText), file_.place(at.empty() ? 1 : at[0].line), why_unknown}}};
  }
  PythonValue unknown(Tokens at, const std::string& beginning = "") const {
    return scalar(at, beginning, "is not a literal");
  }

  void call(const std::string& function, Tokens arguments) {
    if (function.ends_with(".update") || function.ends_with(".from_mapping")) {
      const std::string target = function.substr(0, function.rfind('.'));
      const bool app = target.ends_with("conf") || target.ends_with("config");
      for (const auto& [suffix, member] : members(arguments))
        store(!app ? without_app(target) + suffix : suffix.empty() ? "*" : suffix.substr(1), {{"", member}});
    } else if (function.ends_with("Celery")) {
      for (const auto& [suffix, member] : members(arguments))
        if (!suffix.empty()) store(suffix == ".broker" ? "broker_url" : suffix.substr(1), {{"", member}});
    } else if (function.ends_with(".setdefault") || function.ends_with(".pop")) {
      replace(without_app(function.substr(0, function.rfind('.'))), unknown(arguments));
    }
  }

  void assign(Tokens tokens) {
    std::vector<std::string> targets;
    while (tokens.size() > 2 && tokens[0].kind == PythonToken::Kind::kName) {
      std::string name = tokens[0].text;
      size_t next = 1;
      for (; next + 3 < tokens.size() && tokens[next].is("[") && tokens[next + 2].is("]"); next += 3)
        name += "." + tokens[next + 1].text;
      name = without_app(replaced(name, ".config.", ".conf."));
      const size_t equals = outer_position(tokens, "=");
      if (targets.empty() && equals != next && tokens[next].text.ends_with('=')) return replace(name, unknown(tokens));
      if (equals == tokens.size()) break;
      if (tokens[next].is(",")) {
        for (const Tokens target : python_arguments(tokens.first(equals))) replace(target[0].text, unknown(target));
        return;
      }
      targets.push_back(name);
      tokens = tokens.subspan(equals + 1);
    }
    if (!tokens.empty() && tokens[0].text.ends_with("Celery"))
      call("Celery", bracketed(tokens.subspan(1), "(").value_or(Tokens()));
    const PythonValue value = evaluate(tokens);
    for (const std::string& name : targets) replace(name, value);
  }

  void replace(const std::string& name, const PythonValue& value) {
    if (blocks_.empty()) {
      names_.erase(name);
      names_.erase(names_.lower_bound(name + "."), names_.lower_bound(name + "/"));
    }
    store(name, value);
  }

  /// Classes and functions count as unconditional unless they disagree with an earlier value.
  void store(const std::string& name, const PythonValue& value) {
    for (const auto& [suffix, given] : value) {
      Property property = given;
      property.key = (name + suffix).substr(0, kLongestPythonText);
      const auto earlier = names_.find(property.key);
      if (!blocks_.empty() && (earlier == names_.end() ? conditional() : earlier->second.value != property.value))
        property = {property.key, "", property.place, "depends on a condition"};
      if (names_.size() < limits::kScenarioValues) names_[property.key] = property;
    }
  }

  /// The items of a dictionary, or keyword arguments.
  PythonValue members(Tokens tokens) const {
    PythonValue all;
    for (const Tokens item : python_arguments(tokens)) {
      const bool named =
          item.size() > 2 && (item[1].is("=") || (item[1].is(":") && item[0].kind == PythonToken::Kind::kString));
      for (auto& [suffix, member] : evaluate(item.subspan(named ? 2 : item[0].is("**") ? 1 : 0)))
        all[named ? "." + item[0].text + suffix : suffix] = std::move(member);
      if (all.size() > limits::kMapKeys) return unknown(tokens);
    }
    return all;
  }

  PythonValue atom(Tokens tokens) const {
    const PythonToken& token = tokens[0];
    if (token.kind == PythonToken::Kind::kNumber) return scalar(tokens, replaced(token.text, "_", ""));
    if (token.is("True") || token.is("False") || token.is("None")) return scalar(tokens, token.text);
    if (token.kind == PythonToken::Kind::kString)
      return scalar(tokens, token.text,
                    lower_case(token.text) == "false" ? "is a string, which Python treats as true" : "");
    PythonValue value;
    for (auto each = names_.lower_bound(token.text); each != names_.lower_bound(token.text + "/"); ++each)
      value[each->first.substr(token.text.size())] = each->second;
    return value.empty() ? unknown(tokens) : value;
  }

  PythonValue result_of(Tokens tokens, Tokens inside) const {
    const std::string& function = tokens[0].text;
    if (function == "dict") return members(inside);
    if (function == "int" || function == "float" || function == "str") return evaluate(inside);
    const std::vector<Tokens> arguments = python_arguments(inside);
    const bool reads_variable = mentions(lower_case(function), "env") || function == "config";
    if (!reads_variable || arguments.empty() || arguments[0][0].kind != PythonToken::Kind::kString)
      return unknown(tokens);
    std::string placeholder = "${" + arguments[0][0].text;
    for (size_t i = 1; i < arguments.size(); ++i) {
      const bool named = arguments[i].size() > 2 && arguments[i][1].is("=");
      if (named ? !arguments[i][0].is("default") : i > 1) continue;
      PythonValue fallback = evaluate(arguments[i].subspan(named ? 2 : 0));
      if (fallback.contains("") && fallback[""].unknown.empty()) placeholder += ": " + fallback[""].value;
    }
    return scalar(tokens, placeholder + "}");
  }

  std::optional<double> arithmetic(Tokens tokens) const {
    if (tokens.size() > kLongestArithmetic) return {};
    for (const std::string_view signs : {"+-", "*/"})
      for (size_t i = tokens.size() - 1; i > 0; --i) {
        const PythonToken& sign = tokens[i];
        if (sign.depth != tokens[0].depth || !(sign.is(signs.substr(0, 1)) || sign.is(signs.substr(1)))) continue;
        const std::optional<double> left = number_in(evaluate(tokens.first(i)));
        const std::optional<double> right = number_in(evaluate(tokens.subspan(i + 1)));
        if (!left || !right || (sign.is("/") && *right == 0)) return {};
        return sign.is("+")   ? *left + *right
               : sign.is("-") ? *left - *right
               : sign.is("*") ? *left * *right
                              : *left / *right;
      }
    return {};
  }

  PythonValue evaluate(Tokens tokens) const {
    if (tokens.empty() || outer_position(tokens, "if") < tokens.size()) return unknown(tokens);
    if (tokens.size() == 1) return atom(tokens);
    if (const std::optional<Tokens> inside = bracketed(tokens, "(")) return evaluate(*inside);
    if (const std::optional<Tokens> inside = bracketed(tokens, "{")) return members(*inside);
    for (const char* open : {"(", "["})
      if (const std::optional<Tokens> inside = bracketed(tokens.subspan(1), open)) return result_of(tokens, *inside);
    if (const std::optional<double> number = arithmetic(tokens)) return scalar(tokens, fmt::format("{}", *number));
    // The beginning of a URL that is put together has its scheme.
    return unknown(tokens, tokens[0].kind == PythonToken::Kind::kString ? tokens[0].text : "");
  }

  const TextFile& file_;
  std::vector<Block> blocks_;
  PythonValue names_;
};

}  // namespace

Result<std::vector<Property>> parse_python_settings(const TextFile& file) {
  const Result<std::vector<PythonStatement>> statements = python_statements(file);
  if (!statements) return tl::unexpected(statements.error());
  PythonModule module(file);
  for (const PythonStatement& statement : *statements) module.run(statement);
  if (module.names().size() >= limits::kScenarioValues)
    return file.error(0, fmt::format("it defines more than the limit of {} values", limits::kScenarioValues));
  std::vector<Property> properties;
  for (const auto& [name, property] : module.names()) properties.push_back(property);
  return properties;
}

}  // namespace wavetank::imports
