bool is_mutex = std::holds_alternative<recipes::ReentrantMutex>(recipe);  // breach: recipe
const recipes::FairLockOptions* lock = nullptr;                           // breach: recipe
auto note = std::visit(note_of, member.spec->options);                    // breach: recipe
auto index = client.options.index();                                      // breach: recipe
bool follows = recipes::traits_of(member.spec->options).follows;
bool has_job = recipes::behavior_of(client.options).edits_config;
