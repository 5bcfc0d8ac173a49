using SimGraph.Rules.Stops.Doubts;
using SimGraph.Rules.Stops.Evidence;
using SimGraph.Rules.Stops.Judging;
using SimGraph.Rules.Stops.Rules;
using Xunit;

namespace SimGraph.Tests.Rules.Stops;

public sealed class StopJudgeTests
{
    private static readonly ObservedWork Loop = new("Poller.PollAsync");
    private static readonly ObservedWork Read = Loop with { State = WorkState.WaitsForPeer };
    private static readonly ObservedWork Listener = new("the socket of port 80") { State = WorkState.IsOpen, IsShared = true };
    private static readonly StopEvidence Clean = new(OwnerKind.Object, "Poller.StopAsync");
    private static readonly StopEvidence Hang = Clean with { Outcome = StopOutcome.Hangs, Awaited = Loop };
    private static readonly StopEvidence GaveUp = Hang with { Outcome = StopOutcome.GaveUp };
    private static readonly StopEvidence Late = Clean with { Active = Loop };
    private static readonly StopEvidence Endless = Clean with { Remaining = Loop };
    private static readonly StopEvidence OfTest = new(OwnerKind.Test, "the test");
    private static readonly StopEvidence OfProgram = new(OwnerKind.Program, "Main");

    // A verdict is "sound", a rule for an error, or "rule? doubt" for a warning, with "??" if it is minor.
    private static readonly (string Verdict, StopEvidence Stop)[] Examples =
    [
        ("sound", Clean),
        ("stop-hangs", Hang),
        ("stop-hangs? test-cut-short", Hang with { IsTestCutShort = true }),
        ("stop-hangs", Hang with { IsTestCutShort = true, Awaited = Read }),
        ("stop-hangs? caller-limit", Hang with { HasUnusedLimit = true, Peer = PeerFault.Silent }),
        ("stop-hangs", Hang with { HasUnusedLimit = true, Peer = PeerFault.Gone }),
        ("stop-hangs? unseen-work", Hang with { Awaited = null }),
        ("stop-hangs", Hang with { Awaited = null, Peer = PeerFault.Silent }),
        ("stop-times-out", GaveUp),
        ("sound", GaveUp with { Peer = PeerFault.Silent }),
        ("stop-times-out? grace-period", GaveUp with { HasEndedAwaited = true }),
        ("stop-times-out", GaveUp with { HasEndedAwaited = true, Outcome = StopOutcome.ReachedLimit }),
        ("stop-times-out? supplied-task", GaveUp with { Awaited = Loop with { State = WorkState.WaitsForPromise } }),
        ("stop-times-out? reported-timeout", GaveUp with { IsTimeoutAccepted = true }),
        ("stop-times-out? polling", GaveUp with { HasPolled = true }),
        ("second-stop? single-caller", Clean with { Outcome = StopOutcome.FailsInOverlap }),
        ("late-action", Late),
        ("sound", Late with { OnlySignals = true, IsAsynchronous = false }),
        ("late-action? only-signals", Late with { OnlySignals = true }),
        ("late-action? synchronous-stop", Late with { IsAsynchronous = false }),
        ("late-action? ends-at-disposal", Late with { HasSuccessor = true }),
        ("late-action", Late with { PrecedesDisposal = true }),
        ("late-action? abrupt-end", Late with { IsOwnerUncertain = true }),
        ("late-action? selected-part", Late with { HasEndedOnlyPart = true }),
        ("endless-work", Endless),
        ("endless-work? selected-part", Endless with { HasEndedOnlyPart = true }),
        ("endless-work", Endless with { Active = Loop, IsAsynchronous = false }),
        ("endless-work", Endless with { OnlySignals = true, IsAsynchronous = false }),
        ("sound", Endless with { IsTestCutShort = true }),
        ("endless-work", Endless with { IsTestCutShort = true, Remaining = Read }),
        ("endless-work? ends-at-disposal", Endless with { PrecedesDisposal = true }),
        ("endless-work? long-delay", Endless with { Remaining = Loop with { State = WorkState.WaitsForLongTime } }),
        ("endless-work?? never-stopped", OfTest with { Remaining = Loop }),
        ("endless-work", OfProgram with { Remaining = Loop }),
        ("open-resource? never-stopped", OfTest with { Remaining = Listener }),
        ("open-resource", OfProgram with { Remaining = Listener }),
        ("open-resource?? released-at-exit", OfProgram with { Remaining = Listener with { RunsOwnCode = false } }),
    ];

    private static IEnumerable<StopDoubt> Doubts => StopRules.All.SelectMany(static rule => rule.Doubts);

    private static IEnumerable<string> Names =>
        StopRules.All.Select(static rule => rule.Name).Concat(Doubts.Select(static doubt => doubt.Name));

    [Fact]
    public void Each_example_gets_its_verdict() =>
        Assert.Equal(Examples.Select(static one => one.Verdict), Examples.Select(static one => VerdictOf(one.Stop)));

    [Fact]
    public void Each_rule_and_doubt_is_listed()
    {
        Registrations.AssertComplete(StopRules.All, nameof(StopRules));
        Registrations.AssertComplete(Doubts, "the doubts of a rule");
    }

    [Fact]
    public void Each_rule_and_doubt_has_an_example_and_a_row_in_the_manual()
    {
        string page = File.ReadAllText(RepositoryFiles.Find("docs", "reference", "rules.md"));

        Assert.Empty(Names.Except(Examples.SelectMany(static one => one.Verdict.Split(['?', ' ']))));
        Assert.All(Names, name => Assert.Contains($"\n| `{name}` |", page, StringComparison.Ordinal));
    }

    [Fact]
    public void One_leak_has_the_same_words_for_every_owner()
    {
        StopEvidence[] owners = [Clean, new(OwnerKind.Host, StopEvidence.StopOfHost), OfTest, OfProgram];

        Assert.All(owners, static stop =>
            Assert.Equal($"Poller.PollAsync does not end after {stop.Name}", StopJudge.Judge(stop with { Remaining = Loop })!.Title));
    }

    private static string VerdictOf(StopEvidence stop) => StopJudge.Judge(stop) switch
    {
        null => "sound",
        { Doubt: { } doubt } ruling => $"{ruling.Rule.Name}{(ruling.IsMinor ? "??" : "?")} {doubt.Name}",
        var ruling => ruling.Rule.Name,
    };
}
