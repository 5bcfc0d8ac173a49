using SimGraph.Cluster.Consensus;
using SimGraph.Runtime;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>What the nodes share. <see cref="Histories"/> gives the numbers their meaning.</summary>
/// <param name="Past">What the checker remembers: votes, leaders, entries and commits.</param>
/// <param name="Terms">The durable terms.</param>
/// <param name="Votes">The id for which each node has voted in its term, or 0.</param>
/// <param name="Logs">The durable logs, as if none were compacted.</param>
internal readonly record struct History(int Past, PerNode Terms, PerNode Votes, PerNode Logs);

/// <summary>
/// Computes the history after a step. It runs the step on the real core, and lets the <see cref="ProtocolChecker"/> of the scenarios
/// judge it. The checker reads only the logs of the other two nodes, so nodes with just those logs stand in for them.
/// </summary>
internal sealed class Histories
{
    private readonly NodeDriver _driver;
    private readonly StateCopy _copy = new();
    private readonly List<ProtocolChecker> _pasts = [];
    private readonly Dictionary<ulong, int> _pastIds = [];
    private readonly List<CoreNode[]> _standIns = [];
    private readonly Dictionary<ulong, int> _logIds = [];
    private readonly Dictionary<(int Past, int Observation, PerNode Logs), Outcome> _outcomes = [];
    private readonly Dictionary<(int Past, PerNode Terms, PerNode Logs), int> _shortenedPasts = [];

    /// <summary>Numbers the empty past and the empty log 0, so that the default history is the first.</summary>
    public Histories(NodeDriver driver)
    {
        _driver = driver;
        Intern(new ProtocolChecker(new CoreNode[ClosureBounds.Nodes]));
        Intern([]);
    }

    /// <summary>Grows with nearly every step, so that a search in this order usually visits a history after all that lead to it.</summary>
    public long Rank(in History history)
    {
        long rank = (long)_pasts[history.Past].CommittedIndex + _pasts[history.Past].KnownEntries;
        for (int node = 0; node < ClosureBounds.Nodes; node++)
        {
            LogPosition last = _standIns[history.Logs[node]][node].Core!.Last;
            rank += (long)history.Terms[node] << 32;
            rank += history.Votes[node] == 0 ? 0 : 1 << 24;
            rank += (long)((last.Term * 16) + last.Index) << 8;
        }

        return rank;
    }

    /// <summary>A checker with the past of the history, for one step of the node.</summary>
    public ProtocolChecker CheckerFor(in History history, CoreNode node)
    {
        ProtocolChecker checker = _copy.Of(_pasts[history.Past]);
        for (int i = 0; i < ClosureBounds.Nodes; i++)
        {
            checker.Nodes[i] = i == node.Id.Value - 1 ? node : _standIns[history.Logs[i]][i];
        }

        return checker;
    }

    /// <exception cref="ProtocolViolationException">A check fails.</exception>
    public History After(in History history, Observation observation)
    {
        int node = observation.Before.Node.Id.Value - 1;
        if (!_outcomes.TryGetValue((history.Past, observation.Id, history.Logs), out Outcome outcome))
        {
            _outcomes[(history.Past, observation.Id, history.Logs)] = outcome = Judge(history, observation);
        }

        PerNode terms = history.Terms.With(node, outcome.Term);
        var after = new History(outcome.Past, terms, history.Votes.With(node, outcome.Vote), history.Logs.With(node, outcome.Log));
        after = terms == history.Terms && after.Logs == history.Logs ? after : after with { Past = Shortened(after) };
        Invariant.Check(observation.MayChangeHistory || after == history, "the search knows which steps change a history");
        return after;
    }

    private Outcome Judge(in History history, Observation observation)
    {
        CoreNode node = _copy.Of(observation.Before.Node);
        ProtocolChecker checker = CheckerFor(history, node);
        _driver.Begin(node, observation.Input, script: null);
        NodeDriver.Work(node, observation.Before.End, checker, static _ => { });
        if (observation.Before.End == TurnEnd.Crash)
        {
            // The disk is as it was.
            HardState hard = node.DurableHard;
            return new Outcome(Intern(checker), (int)hard.Term, hard.Vote?.Value ?? 0, history.Logs[node.Id.Value - 1]);
        }

        List<LogEntry> log = [];
        for (ulong index = 1; index <= node.DurableLastIndex; index++)
        {
            log.Add(index <= node.Snapshot.Index ? checker.Committed(index) : node.HandedAt(index)!);
        }

        return new Outcome(Intern(checker), (int)node.DurableHard.Term, node.DurableHard.Vote?.Value ?? 0, Intern(log));
    }

    private int Shortened(in History history)
    {
        (int past, PerNode terms, _, PerNode logs) = history;
        if (!_shortenedPasts.TryGetValue((past, terms, logs), out int shortened))
        {
            ProtocolChecker checker = CheckerFor(history, _standIns[logs.First][0]);
            checker.ForgetEndedTerms([(ulong)terms.First, (ulong)terms.Second, (ulong)terms.Third]);
            _shortenedPasts[(past, terms, logs)] = shortened = Intern(checker);
        }

        return shortened;
    }

    private int Intern(ProtocolChecker checker)
    {
        ulong hash = checker.HashOfPast();
        if (!_pastIds.TryGetValue(hash, out int id))
        {
            _pastIds[hash] = id = _pasts.Count;
            Array.Clear(checker.Nodes);
            _pasts.Add(checker);
        }

        return id;
    }

    private int Intern(List<LogEntry> log)
    {
        ulong hash = NodeHash.OfLog(log);
        if (!_logIds.TryGetValue(hash, out int id))
        {
            _logIds[hash] = id = _standIns.Count;
            _standIns.Add([StandIn(1, log), StandIn(2, log), StandIn(3, log)]);
        }

        return id;
    }

    private CoreNode StandIn(int id, List<LogEntry> log)
    {
        var node = new CoreNode(new NodeId(id));
        node.Seed(default, log);
        return _driver.Started(node);
    }

    private readonly record struct Outcome(int Past, int Term, int Vote, int Log);
}
