// The order of a restore: the folder, empty processes, other files, descriptions, and then each process's state.
#include "tester/supervisor/snapshot/snapshot.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tester/supervisor/snapshot/injection.h"
#include "tester/supervisor/snapshot/refusal.h"

namespace wavetank::supervisor {
namespace {

/// Without the handles of processes, which a restore opens again.
std::vector<int> descriptors_of_run(const Kernel& kernel) {
  std::vector<int> numbers = own_descriptors();
  for (const int number : kernel.inherited) std::erase(numbers, number);
  for (const auto& [pid, process] : kernel.processes) std::erase(numbers, process->handle.number());
  return numbers;
}

/// The elements stay in place, because the timeline refers to some.
template <class Map, class Change>
void change_keys(Map& map, const Change& change) {
  Map changed;
  while (!map.empty()) {
    auto entry = map.extract(map.begin());
    entry.key() = change(entry.key());
    changed.insert(std::move(entry));
  }
  map.swap(changed);
}

}  // namespace

/// Linux reports the leader last.
void end_world(const Kernel& kernel) {
  for (const auto& [pid, process] : kernel.processes) ::kill(pid, SIGKILL);
  for (const auto& [pid, process] : kernel.processes)
    for (auto each = process->threads.rbegin(); each != process->threads.rend(); ++each)
      for (int status = 0; ::waitpid((*each)->tid, &status, __WALL) < 0 ? errno == EINTR : WIFSTOPPED(status);)
        continue;
}

void refuse_changed_host(const Kernel& kernel) {
  if (!kernel.changed_on_host.empty())
    throw Refusal(kernel.changed_on_host + ", which is outside WAVETANK_DATA and TMPDIR");
}

Snapshot::Snapshot(Kernel& kernel)
    : kernel_(kernel),
      own_numbers_(descriptors_of_run(kernel)),
      descriptions_(kernel.inherited, files_),
      clock_(kernel.clock.data()),
      last_id_(last_id()) {
  refuse_changed_host(kernel);
  if (last_id_ >= first_hidden_id()) throw Refusal("the programs have used up their process ids");
  for (const auto& [pid, process] : kernel.processes) processes_.emplace_back(*process, descriptions_, files_);
  for (const int number : own_numbers_)
    own_descriptions_.push_back(descriptions_.add(duplicate(number), "the supervisor"));
  descriptions_.resolve_interests();
  std::set<FileId> of_supervisor;
  for (const SharedMapping& each : shared_mappings(0)) of_supervisor.insert(each.file);
  for (ProcessImage& process : processes_) process.find_mappings(of_supervisor, files_);
}

void Snapshot::capture() {
  files_.folder().seal();
  for (ProcessImage& process : processes_) process.capture(files_);
  descriptions_.capture();
  end_world(kernel_);
  // The numbers stay in use, so that nothing else gets them before a restore.
  const io::Descriptor placeholder = opened(::open("/dev/null", O_RDONLY | O_CLOEXEC), "open /dev/null");
  for (const int number : own_numbers_) ::dup3(placeholder.number(), number, O_CLOEXEC);
}

void Snapshot::restore() {
  FileHandles handles;
  SocketImages::Rebuilt sockets;
  const auto bind = [&](FileId file) { return descriptions_.sockets().rebuild_bound_to(file, sockets); };
  const dev_t folder = files_.folder().restore(FolderSpace::mount_options(kernel_.options.folder_size), bind, handles);
  for (const ProcessImage& process : processes_) process.fork_mould();
  files_.restore_others(handles);
  segments_.restore();
  const std::vector<io::Descriptor> made = descriptions_.rebuild(handles, std::move(sockets));
  for (size_t i = 0; i < own_numbers_.size(); ++i)
    require(::dup3(made[own_descriptions_[i]].number(), own_numbers_[i], O_CLOEXEC) >= 0, "renumber a descriptor");
  for (const ProcessImage& process : processes_) process.restore({made, handles, descriptions_.sockets().spaces()});
  segments_.finish();
  renumber_files(folder, handles);
  kernel_.clock.data() = clock_;
  set_last_id(last_id_);
}

/// The Kernel knows files by the host's numbers. Only the inodes of the run's folder stay the same.
void Snapshot::renumber_files(dev_t folder, const FileHandles& handles) {
  std::map<FileId, FileId> files;
  std::map<ino_t, ino_t> sockets;
  for (const auto& [old, handle] : handles) {
    const struct stat status = status_of(handle);
    files[old] = id_of(status);
    if (S_ISSOCK(status.st_mode)) sockets[old.second] = status.st_ino;
  }
  const auto new_file = [&](FileId old) {
    if (files_.folder().holds(old)) return FileId(folder, old.second);
    return files.contains(old) ? files.at(old) : old;
  };
  const auto new_socket = [&](ino_t old) { return sockets.contains(old) ? sockets.at(old) : old; };
  change_keys(kernel_.sockets, new_socket);
  change_keys(kernel_.timer_wires, new_socket);
  change_keys(kernel_.signal_wire_indices, new_socket);
  change_keys(kernel_.modified, new_file);
  change_keys(kernel_.mode_changed, new_file);
  change_keys(kernel_.stream_inodes, new_file);
  change_keys(kernel_.devices, [&](dev_t old) { return new_file({old, 0}).first; });
  for (auto& [node, machine] : kernel_.machines)
    for (const auto& [kind, device, inode] : std::exchange(machine.used, {}))
      machine.used.emplace(kind, new_file({device, inode}).first, inode);
  kernel_.space.move_to(folder);
}

}  // namespace wavetank::supervisor
