#include "platform/windows/process_start.h"

namespace lockstep::platform {

std::wstring command_line(const std::vector<std::string>& words) {
  // Backslashes are doubled only before a quote. Quotes also keep wildcards from being expanded.
  std::string line;
  for (const std::string& word : words) {
    line += line.empty() ? "\"" : " \"";
    size_t backslashes = 0;
    for (const char character : word) {
      if (character == '"') line.append(backslashes + 1, '\\');
      backslashes = character == '\\' ? backslashes + 1 : 0;
      line += character;
    }
    line.append(backslashes, '\\') += '"';
  }
  return to_utf16(line);
}

Handle duplicate_handle(HANDLE handle, bool inheritable) {
  HANDLE copy = nullptr;
  DuplicateHandle(GetCurrentProcess(), handle, GetCurrentProcess(), &copy, 0, inheritable ? TRUE : FALSE,
                  DUPLICATE_SAME_ACCESS);
  return Handle(copy);
}

StartupInfo::StartupInfo(const StandardHandles& handles, HANDLE job)
    : copies_{duplicate_handle(handles.input, true), duplicate_handle(handles.output, true),
              duplicate_handle(handles.errors, true)},
      job_(job) {
  constexpr DWORD_PTR kJobListAttribute = 0x0002000D;  // MinGW's headers lack PROC_THREAD_ATTRIBUTE_JOB_LIST.
  for (const Handle& copy : copies_) {
    if (copy) inherited_.push_back(copy.get());
  }
  SIZE_T size = 0;
  InitializeProcThreadAttributeList(nullptr, 2, 0, &size);
  attributes_.resize(size);
  auto* const list = reinterpret_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(attributes_.data());
  InitializeProcThreadAttributeList(list, 2, 0, &size);
  UpdateProcThreadAttribute(list, 0, PROC_THREAD_ATTRIBUTE_HANDLE_LIST, inherited_.data(),
                            inherited_.size() * sizeof(HANDLE), nullptr, nullptr);
  if (job_ != nullptr) UpdateProcThreadAttribute(list, 0, kJobListAttribute, &job_, sizeof job_, nullptr, nullptr);
  info_ = {.StartupInfo = {.cb = sizeof info_,
                           .dwFlags = STARTF_USESTDHANDLES,
                           .hStdInput = copies_[0].get(),
                           .hStdOutput = copies_[1].get(),
                           .hStdError = copies_[2].get()},
           .lpAttributeList = list};
}

StartupInfo::~StartupInfo() { DeleteProcThreadAttributeList(info_.lpAttributeList); }

}  // namespace lockstep::platform
