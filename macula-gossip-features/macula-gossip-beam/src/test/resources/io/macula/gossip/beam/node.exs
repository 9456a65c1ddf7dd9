# Evaluates each line of standard input, and prints the result.
defmodule MyApp.Order do
  defstruct [:id, :unit_price, :placed_at, :note]
end

defmodule MyApp.Pricing do
  def quote_for(%{id: id, unit_price: price}, nil), do: {:ok, %MyApp.Order{id: id + 1, unit_price: price}}
  def quote_for(_, _), do: {:error, :sold_out}
  def fail(:raise), do: raise("no price")
  def fail(:throw), do: throw(:away)
  def fail(:exit), do: exit(:gone)
  def fail(:inner), do: apply(MyApp.Missing, :function, [])
end

defmodule Shell do
  def next, do: (receive do message -> message after 10_000 -> :nothing end)

  def members(number \\ 1) do
    group = :"#{MyApp.PubSub.Adapter}#{if number > 1, do: "_#{number}"}"
    for pid <- :pg.get_members(Phoenix.PubSub, group), node(pid) != node(), do: node(pid)
  end
end

IO.puts("=> up")

for line <- IO.stream(:stdio, :line) do
  {value, _} = Code.eval_string(line)
  IO.puts("=> " <> inspect(value, limit: :infinity, structs: false, width: :infinity))
end
