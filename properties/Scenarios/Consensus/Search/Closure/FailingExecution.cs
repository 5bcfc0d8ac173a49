using SimGraph.Cluster.Consensus;

namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>An input of a node. <paramref name="End"/> is null if its turn continues.</summary>
internal readonly record struct WitnessMove(int Node, Input Input, TurnEnd? End);

/// <summary>An execution that fails a check. It is played on three new cores with one checker, so it owes nothing to the search.</summary>
/// <param name="Violation">The message of the check.</param>
/// <param name="Script">The execution, as commands of the data-driven tests.</param>
internal sealed record FailingExecution(string Violation, IReadOnlyList<string> Script)
{
    /// <summary>Plays the moves, and leaves out each that is not needed for a violation. Returns null if they cause none.</summary>
    public static FailingExecution? Shortest(List<WitnessMove> moves, NodeDriver driver)
    {
        FailingExecution? witness = Play(moves, driver);
        for (int i = moves.Count - 1; i >= 0 && witness is not null; i--)
        {
            List<WitnessMove> fewer = [.. moves[..i], .. moves[(i + 1)..]];
            if (Play(fewer, driver) is { } shorter)
            {
                (moves, witness) = (fewer, shorter);
            }
        }

        return witness;
    }

    private static FailingExecution? Play(List<WitnessMove> moves, NodeDriver driver)
    {
        CoreNode[] nodes = [.. Enumerable.Range(1, ClosureBounds.Nodes).Select(id => driver.Started(new CoreNode(new NodeId(id))))];
        var checker = new ProtocolChecker(nodes);
        List<string> script = [NodeDriver.ScriptStart];
        Dictionary<ulong, ConsensusMessage> sent = [];
        try
        {
            foreach ((int index, Input planned, TurnEnd? end) in moves)
            {
                CoreNode node = nodes[index];
                Input? input = planned.Kind switch
                {
                    ClosureInputKind.Read => planned with { Number = (int)checker.CommittedIndex },
                    ClosureInputKind.Receive => sent.TryGetValue(NodeHash.Of(planned.Message!), out ConsensusMessage? real)
                        ? planned with { Message = real } : null,
                    _ => planned,
                };
                if (input is null || !driver.IsEnabled(node, input))
                {
                    return null;
                }

                driver.Begin(node, input, script);
                if (!driver.IsWithinBounds(node))
                {
                    return null;
                }

                checker.OnStep(node);
                if (end is not null)
                {
                    script.Add($"{(end == TurnEnd.Flush ? "work" : "send-early")} {node.Id}");
                    NodeDriver.Work(node, end.Value, checker, message => sent.TryAdd(NodeHash.Of(message), message));
                }

                if (end == TurnEnd.Crash)
                {
                    driver.Restart(node, script);
                }
            }

            return null;
        }
        catch (Exception failure) when (NodeDriver.IsViolation(failure))
        {
            return new FailingExecution(failure.Message, script);
        }
    }
}
