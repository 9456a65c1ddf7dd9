# A stand-in for Phoenix.PubSub on OTP's real pg, unless the genuine modules are on the code path.
# PubSubs.start/2 starts whichever of the two is loaded.
unless Code.ensure_loaded?(Phoenix.PubSub) do
  defmodule Phoenix.PubSub do
    def stand_in?, do: true

    def start(name, size) do
      groups = for n <- 1..size, do: :"#{name}.Adapter#{if n > 1, do: "_#{n}"}"
      :persistent_term.put(name, groups)
      {:ok, _} = Registry.start_link(name: name, keys: :duplicate)

      for group <- groups do
        worker = spawn(fn -> forward(name) end)
        Process.register(worker, group)
        :ok = :pg.join(__MODULE__, group, worker)
      end
    end

    def subscribe(name, topic) do
      {:ok, _} = Registry.register(name, topic, nil)
      :ok
    end

    def broadcast(name, topic, message) do
      groups = :persistent_term.get(name)
      group = Enum.at(groups, :erlang.phash2(self(), length(groups)))

      :pg.get_members(__MODULE__, group)
      |> Enum.reject(&(node(&1) == node()))
      |> Enum.each(&send(&1, {:forward_to_local, topic, message, __MODULE__}))

      Registry.dispatch(name, topic, &dispatch(&1, :none, message))
    end

    def dispatch(subscribers, _from, message), do: Enum.each(subscribers, &send(elem(&1, 0), message))

    defp forward(name) do
      receive do
        {:forward_to_local, topic, message, module} ->
          Registry.dispatch(name, topic, &module.dispatch(&1, :none, message))
      end

      forward(name)
    end
  end
end

# A stand-in for the Phoenix dispatcher that pushes to sockets. It tags each message with
# :pushed, so that a test can check that a channel broadcast used this dispatcher.
defmodule Phoenix.Channel.Server do
  def dispatch(subscribers, _from, message), do: Enum.each(subscribers, &send(elem(&1, 0), {:pushed, message}))
end

defmodule PubSubs do
  def start_scope, do: {:ok, _} = :pg.start(Phoenix.PubSub)

  def start(name, size) do
    if function_exported?(Phoenix.PubSub, :stand_in?, 0) do
      apply(Phoenix.PubSub, :start, [name, size])
    else
      {:ok, _} = Supervisor.start_link([{Phoenix.PubSub, name: name, pool_size: size}], strategy: :one_for_one)
    end

    :ok
  end
end
