// The settings that keep a machine from creating user namespaces.
#include "tester/host/prerequisites.h"

#include <filesystem>

#include "tester/host/sandbox.h"

namespace wavetank::tester {
namespace {

struct NamespaceSwitch {
  const char* file;
  std::string_view forbidding;
  std::string_view command;
};
constexpr NamespaceSwitch kNamespaceSwitches[] = {
    {"/proc/sys/kernel/apparmor_restrict_unprivileged_userns", "1\n",
     "sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0  # Ubuntu 24.04 and GitHub's runners"},
    {"/proc/sys/kernel/unprivileged_userns_clone", "0\n", "sudo sysctl -w kernel.unprivileged_userns_clone=1"},
    {"/proc/sys/user/max_user_namespaces", "0\n", "sudo sysctl -w user.max_user_namespaces=10000"},
};

std::string namespace_remedies() {
  std::string text;
  for (const NamespaceSwitch& each : kNamespaceSwitches)
    if (contents_of(each.file) == each.forbidding) text.append(each.command).append("\n");
  std::error_code ignored;
  if (text.empty() || std::filesystem::exists("/.dockerenv", ignored))
    text +=
        "in Docker: docker run --security-opt seccomp=unconfined --security-opt apparmor=unconfined "
        "--security-opt systempaths=unconfined ...\n";
  return text + "or pass --no-isolation, which runs the application on this machine's own network";
}

}  // namespace

Result<void> check_namespaces() {
  const Result<Bytes> tried = in_sandbox([](const Sandbox&) { return Bytes(); }, {});
  if (tried) return {};
  return std::unexpected(Error{ErrorCode::kInvalid, tried.error().message, namespace_remedies()});
}

}  // namespace wavetank::tester
