// A gateway on loopback whose responses a test chooses, for clients in the test's own process.
#pragma once

#include <atomic>
#include <functional>
#include <future>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "common/bus/bus.hpp"
#include "common/wire/client_messages.hpp"
#include "common/wire/envelope.hpp"

namespace gavel::cli {

class ScriptedGateway final : private bus::Sink {
 public:
  static constexpr const char* kCluster = "scripted";
  static constexpr Uid kUid{1};
  static constexpr Slot kSlot{1};
  /// Returns the body of the response, or nothing to let the request time out. Runs on the gateway's thread.
  using Script = std::function<std::optional<Bytes>(const wire::Call& call, const std::string& own_endpoint)>;

  /// `level` is that of the gateway's program. It responds to each Watch with `pushes`.
  explicit ScriptedGateway(Script script, wire::StatusReport report = {}, Level level = kLevel,
                           std::vector<wire::ToClient> pushes = {})
      : script_(std::move(script)), report_(std::move(report)), level_(level), pushes_(std::move(pushes)) {
    auto opened = opened_.get_future();
    thread_ = std::thread([this] { run(); });
    endpoint_ = opened.get();
  }
  ~ScriptedGateway() override {
    stops_ = true;
    thread_.join();
  }
  ScriptedGateway(const ScriptedGateway&) = delete;
  ScriptedGateway& operator=(const ScriptedGateway&) = delete;

  /// Returns "127.0.0.1:port".
  std::string address() const { return endpoint_.substr(endpoint_.find("//") + 2); }

 private:
  void run() {
    bus::BusOptions options;
    options.self = kUid;
    options.incarnation = Incarnation{1};
    options.beacon.enabled = false;
    bus_ = bus::Bus::open(options).value();
    opened_.set_value(bus_->endpoints().client);
    while (!stops_) bus_->poll(bus::steady_now() + 2ms, *this);
    bus_.reset();
  }

  void send(BytesView client, const wire::ToClient& message) {
    bus_->send_client(client, wire::seal({kCluster, {}, kUid, Incarnation{1}}, message));
  }

  void respond(BytesView client, const wire::Call& call) {
    auto body = script_(call, bus_->endpoints().client);
    if (!body) return;
    wire::Answer answer;
    answer.id = call.id;
    answer.slot = kSlot;
    answer.body = *std::move(body);
    send(client, answer);
  }

  void on_client(BytesView client, BytesView payload) override {
    const Bytes frame(payload);
    const auto opened = wire::open(frame, kCluster);
    if (!opened) return;
    const auto message = opened->body<wire::FromClient>();
    if (!message) return;
    if (std::holds_alternative<wire::Hello>(*message))
      send(client, wire::Welcome{kUid, "n1", {bus_->endpoints().client}, level_, {5}});
    if (const auto* ping = std::get_if<wire::Ping>(&*message)) send(client, wire::Pong{ping->id});
    if (const auto* query = std::get_if<wire::StatusQuery>(&*message)) {
      report_.id = query->id;
      send(client, report_);
    }
    if (std::holds_alternative<wire::Watch>(*message))
      for (const auto& push : pushes_) send(client, push);
    if (const auto* call = std::get_if<wire::Call>(&*message)) respond(client, *call);
    if (const auto* calls = std::get_if<wire::Calls>(&*message))
      for (const auto& call : calls->calls) respond(client, call);
  }

  Script script_;
  wire::StatusReport report_;
  Level level_;
  std::vector<wire::ToClient> pushes_;
  std::unique_ptr<bus::Bus> bus_;
  std::promise<std::string> opened_;
  std::string endpoint_;
  std::atomic<bool> stops_{false};
  std::thread thread_;
};

}  // namespace gavel::cli
