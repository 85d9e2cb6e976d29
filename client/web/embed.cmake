# Writes OUT, a source that holds the text files FILES (files.hpp).
set(rows)
foreach(file IN LISTS FILES)
  file(READ ${file} content)
  string(REPLACE "../js/" "client/js/" name ${file})  # the pages import it by its path in the source tree
  string(APPEND rows "{\"${name}\", R\"embedded(${content})embedded\"},\n")
endforeach()
file(WRITE ${OUT} "#include \"client/web/files.hpp\"
std::span<const gavel::web::EmbeddedFile> gavel::web::embedded_files() {
static const EmbeddedFile kFiles[] = {\n${rows}};
return kFiles;
}\n")
