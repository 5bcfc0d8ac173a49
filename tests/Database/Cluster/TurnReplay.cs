using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Consensus;
using SimGraph.Properties.Consensus.Search.Closure;
using Xunit;

namespace SimGraph.Tests.Cluster;

/// <summary>Follows recorded turns through the closure search's own table of steps, and lists those that it does not allow.</summary>
internal sealed class TurnReplay(ClosureBounds bounds)
{
    public const string WritesEarly = "the search writes before the last input of the turn";
    public const string SendsLate = "the search does not send this before the flush";

    private readonly StepTable _table = new(bounds);
    private Position _at = new(default, StepTable.FirstStates, default);

    /// <summary>Lazy, because the turns after the first difference may not be playable.</summary>
    public IEnumerable<string> Differences(IEnumerable<RecordedTurn> turns) => turns.SelectMany(Follow);

    /// <summary>Leaves out what the search has not: payloads, clocks and identities, on which a heartbeat's commit index depends.</summary>
    private static string TextOf(ConsensusMessage message) => message.Kind switch
    {
        MessageKind.AppendRequest => $"{message.From} -> {message.To} append term {message.Term} after {message.Previous} "
            + $"commit {message.Commit} terms {string.Join(' ', message.Entries.Select(static entry => entry.Term))}",
        MessageKind.Heartbeat => $"{message.From} -> {message.To} heartbeat term {message.Term} round {message.ReadContext}",
        _ => ConsensusText.Show(message),
    };

    private List<string> Follow(RecordedTurn turn)
    {
        List<string> differences = [];
        Position flushed = Play(turn, TurnEnd.Flush, differences);
        Position crashed = Play(turn, TurnEnd.Crash, differences);
        int node = turn.Node.Value - 1;
        bool keepsDisk = DiskOf(crashed, node) == DiskOf(_at, node);
        differences.AddRange(
            turn.SentBeforeFlush.Where(sent => !keepsDisk || Find(crashed, sent) is null).Select(sent => $"{SendsLate}: {TextOf(sent)}"));
        differences.AddRange(
            turn.SentAfterFlush.Where(sent => Find(flushed, sent) is null).Select(sent => $"the search does not send {TextOf(sent)}"));
        if (RecordedTurn.ViewOf(StateOf(flushed, node).Node.Core!) is var view && view != turn.View)
        {
            differences.Add($"the search reaches {view} instead of {turn.View}");
        }

        Position next = turn.IsUnwritten ? crashed : flushed;
        _at = next with { Sent = _at.Sent.Union(next.Sent, _table.Sets) };
        return differences;
    }

    /// <summary>Returns the position after the turn, with only the messages of this turn.</summary>
    private Position Play(RecordedTurn turn, TurnEnd end, List<string> differences)
    {
        int node = turn.Node.Value - 1;
        Position at = _at with { Sent = default };
        foreach ((Input input, bool hasLiveLeader) in turn.Inputs)
        {
            if (DiskOf(at, node) != DiskOf(_at, node))
            {
                differences.Add(WritesEarly);
            }

            // The loop skips the ticks in which a follower only stops trusting its leader.
            if (!hasLiveLeader && StateOf(at, node) is { IsInTurn: false, Node.Core: { Role: ConsensusRole.Follower } core }
                && NodeDriver.HasLiveLeader(core))
            {
                at = Take(at, node, NumberOf(node, new Input(ClosureInputKind.Timeout)));
            }

            int number = NumberOf(node, input);
            bool leavesWork = _table.Of(at.States[node], number, at.History) is { } step && step.Continued != step.Target;
            if (end == TurnEnd.Crash && leavesWork && !StateOf(at, node).IsInTurn)
            {
                at = Take(at, node, NumberOf(node, new Input(ClosureInputKind.BeginLostTurn)));
            }

            at = Take(at, node, number);
        }

        return at with { States = at.States.With(node, StateOf(at, node).Ended ?? at.States[node]) };
    }

    private Position Take(Position at, int node, int input)
    {
        if (_table.Of(at.States[node], input, at.History) is { } step)
        {
            History history = step.Observation is null ? at.History : _table.Histories.After(at.History, step.Observation);
            return new Position(history, at.States.With(node, step.Continued), at.Sent.Union(step.Sent, _table.Sets));
        }

        // The table leaves a response that changes nothing to the state after the turn.
        ClosureStep? later = StateOf(at, node) is { End: TurnEnd.Flush, Ended: { } ended } ? _table.Of(ended, input, at.History) : null;
        return at with { Sent = at.Sent.Union(later?.Sent ?? default, _table.Sets) };
    }

    private int NumberOf(int node, Input input)
    {
        if (input.Message is not { } real)
        {
            return Enumerable.Range(0, _table.Events).Single(number => _table.InputsOf(node)[number] == input);
        }

        ConsensusMessage? known = Find(_at, real);
        Assert.True(known is not null, $"the search has not sent {TextOf(real)}");
        return _table.Intern(real.Kind != MessageKind.Heartbeat ? known : new ConsensusMessage
        {
            Kind = real.Kind, From = real.From, To = real.To, Term = real.Term, ReadContext = real.ReadContext, Commit = real.Commit,
        });
    }

    private ConsensusMessage? Find(Position at, ConsensusMessage real) => _table.Sets[at.Sent[real.To.Value - 1]]
        .Select(number => _table.InputsOf(real.To.Value - 1)[number].Message!)
        .FirstOrDefault(message => message.Kind == real.Kind && TextOf(message) == TextOf(real));

    private ClosureNode StateOf(Position at, int node) => _table.States[at.States[node]];

    private (HardState, ulong) DiskOf(Position at, int node) =>
        (StateOf(at, node).Node.DurableHard, NodeHash.OfLog(StateOf(at, node).Node.Handed));

    private readonly record struct Position(History History, PerNode States, PerNode Sent);
}
