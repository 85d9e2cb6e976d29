# Writes OUT, a source that holds the files FILES (files.hpp).
set(rows)
foreach(file IN LISTS FILES)
  string(REPLACE "../js/" "client/js/" name ${file})  # the pages import it by its path in the source tree
  string(REPLACE "../../tools/docs/" "pages/office/" name ${name})  # the back office offers the sample sale
  if(name MATCHES "\\.jpg$")
    file(READ ${file} content HEX)
    file(SIZE ${file} size)
    string(REGEX REPLACE ".." "\\\\x\\0" content ${content})
    string(APPEND rows "{\"${name}\", {\"${content}\", ${size}}},\n")
  else()
    file(READ ${file} content)
    string(APPEND rows "{\"${name}\", R\"embedded(${content})embedded\"},\n")
  endif()
endforeach()
file(WRITE ${OUT} "#include \"client/web/files.hpp\"
std::span<const gavel::web::EmbeddedFile> gavel::web::embedded_files() {
static const EmbeddedFile kFiles[] = {\n${rows}};
return kFiles;
}\n")
