// The requests to the file store. declare.hpp explains the columns.
// A file's hash, contents, seals and upload ID are secret, because the file may belong to a draft.
#pragma once

#include "common/requests/declare.hpp"
#include "common/wire/file_messages.hpp"

namespace gavel::requests {

GAVEL_REQUEST(files::PutPiece, files::Done, Group::directory, needs(Role::seller, "uploading a file"), kAnonymous,
              kNotLogged, secret_except("piece"), kNoRoute);
GAVEL_REQUEST(files::FinishPut, files::Stored, Group::directory, needs(Role::seller, "uploading a file"), kAnonymous,
              kNotLogged, secret_except("whole"), kNoRoute);
GAVEL_REQUEST(files::RestoreFilePiece, files::Done, Group::directory, needs(Role::operators, "managing the file store"),
              kNoSubject, kNotLogged, secret_except("piece"), kNoRoute);
GAVEL_REQUEST(files::FinishRestore, files::Stored, Group::directory, needs(Role::operators, "managing the file store"),
              kNoSubject, kNotLogged, secret_except("whole"), kNoRoute);
// The gateway gives a permit only for a file that its owner shows.
GAVEL_REQUEST(files::AskPermit, files::Permit, Group::directory, kPublic, kNoSubject, kNotLogged,
              secret_except("owner"), kNoRoute);
GAVEL_REQUEST(files::ReadFile, files::FilePiece, Group::directory, kPublic, kNoSubject, kNotLogged,
              secret_except("offset former"), kNoRoute);
GAVEL_REQUEST(files::AskPermits, files::Permits, Group::directory, kPublic, kNoSubject, kNotLogged,
              secret_except("owner"), kNoRoute);
GAVEL_REQUEST(files::ReadFiles, files::FilePieces, Group::directory, kPublic, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(files::ExportFile, files::FilePiece, Group::directory, needs(Role::operators, "managing the file store"),
              kNoSubject, kNotLogged, secret_except("offset former"), kNoRoute);
GAVEL_REQUEST(files::ExportArchive, files::FilePiece, Group::directory, needs(Role::operators, "a backup"), kNoSubject,
              kNotLogged, secret_except("offset"), kNoRoute);
GAVEL_REQUEST(files::ListFiles, files::FileList, Group::directory, needs(Role::operators, "managing the file store"),
              kNoSubject, kNotLogged, secret_except("former"), kNoRoute);
GAVEL_REQUEST(files::RemoveFile, files::Done, Group::directory, needs(Role::owners, "moving or removing files"),
              kNoSubject, log_as("remove_files"), kAllSecret, kNoRoute);
GAVEL_REQUEST(files::PrepareStore, files::Prepared, Group::directory, needs(Role::owners, "moving or removing files"),
              kNoSubject, kNotLogged, secret_except("take_over"), kNoRoute);
GAVEL_REQUEST(files::CloseFormerStore, files::Done, Group::directory, needs(Role::owners, "moving or removing files"),
              kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(files::CheckStore, files::Done, Group::directory, needs(Role::operators, "managing the file store"),
              kNoSubject, kNotLogged, secret_except("former"), kNoRoute);
GAVEL_REQUEST(files::AskFilesUsed, files::FilesUsed, Group::directory,
              needs(Role::operators, "managing the file store"), kNoSubject, kNotLogged, secret_except("group slot"),
              kNoRoute);
GAVEL_REQUEST(files::AskFileOwners, files::FileOwners, Group::directory,
              needs(Role::operators, "managing the file store"), kNoSubject, kNotLogged, secret_except("slot"),
              kNoRoute);
GAVEL_REQUEST(files::AskFileUsers, files::FileUsers, Group::directory,
              needs(Role::operators, "managing the file store"), kNoSubject, kNotLogged, secret_except("group"),
              kNoRoute);
GAVEL_REQUEST(files::AskRemovable, files::Done, Group::directory, needs(Role::operators, "managing the file store"),
              kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(files::FinishRestoreBatch, files::Done, Group::directory,
              needs(Role::operators, "managing the file store"), kNoSubject, kNotLogged, secret_except("whole"),
              kNoRoute);
GAVEL_REQUEST(files::AskLostFiles, files::LostFiles, Group::directory,
              needs(Role::house, "storing or sending documents"), kNoSubject, kNotLogged, kAllSecret, kNoRoute);

}  // namespace gavel::requests
