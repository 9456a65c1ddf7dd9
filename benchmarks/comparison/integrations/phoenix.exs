# Broadcasts to one node and reports latency and rate, or receives such broadcasts.
# Arguments: the node to measure and the number of messages in a run; none to receive.
defmodule Measure do
  alias Phoenix.PubSub

  @padding String.duplicate("x", 204)

  def receive_ticks(count) do
    receive do
      %{timed: true, sent_at: sent_at} ->
        PubSub.broadcast(MyApp.PubSub, "replies", :os.system_time(:nanosecond) - sent_at)
        receive_ticks(count)

      %{timed: false} ->
        if rem(count, 1000) == 0, do: PubSub.broadcast(MyApp.PubSub, "replies", 0)
        receive_ticks(count + 1)
    end
  end

  # The receiver replies to every 1,000 messages, and the sender is at most 4,000 ahead
  def rate(count) do
    rounds = div(count, 1000)

    {micros, _} =
      :timer.tc(fn ->
        for round <- 1..rounds do
          if round > 4, do: reply()
          Enum.each(1..1000, fn _ -> tick(false) end)
        end

        for _ <- 1..min(4, rounds), do: reply()
      end)

    count * 1.0e6 / micros
  end

  def latency do
    Process.sleep(2)
    tick(true)
    reply() / 1000
  end

  def median(values), do: values |> Enum.sort() |> Enum.at(div(length(values), 2))

  defp tick(timed) do
    PubSub.broadcast(MyApp.PubSub, "ticks", %{sent_at: :os.system_time(:nanosecond), timed: timed, padding: @padding})
  end

  defp reply, do: (receive do value -> value after 30_000 -> raise "no reply" end)
end

PubSubs.start_scope()
PubSubs.start(MyApp.PubSub, 1)

case System.argv() do
  [] ->
    Phoenix.PubSub.subscribe(MyApp.PubSub, "ticks")
    IO.puts("@0 ready")
    Measure.receive_ticks(1)

  [node, count] ->
    count = String.to_integer(count)
    Phoenix.PubSub.subscribe(MyApp.PubSub, "replies")
    true = Node.connect(String.to_atom(node))
    # Until both have joined the group
    Process.sleep(2000)
    # The first runs warm up the receiver
    rates = for(_ <- 1..7, do: Measure.rate(count)) |> Enum.drop(2)
    latencies = for _ <- 1..div(count, 100), do: Measure.latency()
    IO.puts("@0 measured")
    IO.gets("")
    IO.puts("@0 result #{Measure.median(latencies)} #{Measure.median(rates)}")
    IO.gets("")
end
