using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.States;
using Xunit;

namespace SimGraph.Tests.States;

/// <summary>Code that could mislead the search gets the right verdict, or none.</summary>
public sealed class UserModelTests
{
    [Fact]
    public void A_mutable_state_is_searched_like_a_record()
    {
        ModelVerdict verdict = Search(new Inbox { Crashes = 0, Duplicates = 0 });

        // The orders of up to three messages: 1 + 3 + 6 + 6.
        Assert.StartsWith("no violation in all 16 states", verdict.Summary);
        Assert.Null(verdict.Class);
    }

    [Theory]
    [InlineData("3,1", 0, ViolationClass.Safety)]
    [InlineData("1,1", 0, null)]
    [InlineData("1,1", 1, ViolationClass.Safety)]
    [InlineData("1,2,1,2", 1, null)]
    [InlineData("1,2,1,2", 2, ViolationClass.Safety)]
    public void Messages_are_lost_reordered_and_duplicated_within_the_bound(string forbidden, int duplicates, ViolationClass? expected) =>
        Assert.Equal(expected, Search(new Inbox { Forbidden = forbidden, Duplicates = duplicates }).Class);

    [Theory]
    [InlineData(Flaw.ChangesReceivedMessage, ViolationClass.Nondeterminism, "changed a message after it was sent")]
    [InlineData(Flaw.ChangesSentMessage, ViolationClass.Nondeterminism, "changed a message after it was sent")]
    [InlineData(Flaw.DrawsIds, ViolationClass.Nondeterminism, "two results for the same input")]
    [InlineData(Flaw.CheckChangesState, ViolationClass.Nondeterminism, "Check and IsGoal must only read")]
    [InlineData(Flaw.KeepsHistoryInField, ViolationClass.Nondeterminism, "the field _firsts")]
    [InlineData(Flaw.Throws, ViolationClass.Unhandled, "exception after 1 step: InvalidOperationException")]
    [InlineData(Flaw.SendsToNobody, ViolationClass.Unhandled, "exception after 0 steps: ArgumentOutOfRangeException")]
    [InlineData(Flaw.IgnoresAll, ViolationClass.Harness, "nothing happens")]
    [InlineData(Flaw.IgnoresOne, ViolationClass.Harness, "IsGoal holds in no state")]
    public void A_flawed_model_neither_passes_nor_gets_a_false_violation(Flaw flaw, ViolationClass expected, string reason)
    {
        ModelVerdict verdict = Search(new Inbox(flaw) { Duplicates = 0 });
        Assert.Contains(reason, verdict.Summary);
        Assert.Equal(expected, verdict.Class);
    }

    [Theory]
    [InlineData(2, 0, null)]
    [InlineData(3, 0, ViolationClass.Safety)]
    [InlineData(0, 1, ViolationClass.Harness)]
    public void Timers_fire_within_the_bound(int timeouts, int crashes, ViolationClass? expected) =>
        Assert.Equal(expected, Search(new Ticker { Timeouts = timeouts, Crashes = crashes }).Class);

    [Fact]
    public void A_crash_cancels_the_timers() =>
        Assert.Contains(
            "step 2 of the script is not possible",
            ModelOf(new Ticker())
                .Replay(new(nameof(Ticker), ["crash n0", "timeout n0 \"tick\""]), TestContext.Current.CancellationToken).Summary);

    [Fact]
    public void A_shared_list_differs_from_a_copy_and_equally_named_messages_replay()
    {
        ModelVerdict verdict = Search(new Snapshots { Duplicates = 0 });

        Assert.Equal(ViolationClass.Safety, verdict.Class);
        Assert.Equal(["deliver n0 > n0 Share.Now", "timeout n0 \"append\""], verdict.Story.Where(static line => line[0] != '#'));
        Assert.DoesNotContain("xunit", verdict.Summary);
    }

    [Fact]
    public void A_handler_that_does_not_return_ends_with_the_time()
    {
        using var time = new CancellationTokenSource();
        var released = new TaskCompletionSource();
        var ticker = new Ticker
        {
            OnCrash = () =>
            {
                time.Cancel();
                ((IAsyncResult)released.Task).AsyncWaitHandle.WaitOne();
            },
        };

        ModelVerdict verdict = ModelOf(ticker).Search(new StateSearchOptions(), time.Token);
        released.SetResult();

        Assert.Contains("does not return", verdict.Summary);
        Assert.Equal(["crash n0"], verdict.Story);
    }

    [Fact]
    public void An_endless_exchange_is_inconclusive() =>
        Assert.Contains("endless", Search(new Ticker { Timeouts = int.MaxValue, Crashes = 0, TicksMax = int.MaxValue }).Summary);

    [Fact]
    public void A_state_space_is_searched_by_content_and_must_not_change_its_states()
    {
        Assert.StartsWith("no violation in all 9 states", Search(new Counters(isCopied: true)).Summary);
        Assert.Contains("Next has changed the state", Search(new Counters(isCopied: false)).Summary);
    }

    private static UserModel ModelOf(object model) => UserModel.Of(model, new ProtocolBounds());

    private static ModelVerdict Search(object model) =>
        ModelOf(model).Search(new StateSearchOptions(), TestContext.Current.CancellationToken);

    public enum Flaw
    {
        None,
        ChangesReceivedMessage,
        ChangesSentMessage,
        DrawsIds,
        CheckChangesState,
        KeepsHistoryInField,
        Throws,
        SendsToNobody,
        IgnoresAll,
        IgnoresOne,
    }

    /// <summary>A node sends itself three messages, and appends each to a list.</summary>
    private sealed class Inbox(Flaw flaw = Flaw.None) : Protocol<List<string>, int[]>
    {
        private readonly HashSet<string> _firsts = [];

        public string? Forbidden { get; init; }

        public override int Nodes => 1;

        public override List<string> OnStart(ProtocolNode<int[]> node)
        {
            int[] first = [1];
            Array.ForEach([first, [2], [3]], message => node.Send(flaw == Flaw.SendsToNobody ? 1 : 0, message));
            first[0] += flaw == Flaw.ChangesSentMessage ? 1 : 0;
            return [];
        }

        public override List<string> OnMessage(ProtocolNode<int[]> node, List<string> state, int from, int[] message)
        {
            if (flaw != Flaw.IgnoresAll && (flaw, message[0]) != (Flaw.IgnoresOne, 3))
            {
                state.Add(flaw == Flaw.DrawsIds ? $"{Guid.NewGuid()}" : flaw == Flaw.Throws ? state.First() : $"{message[0]}");
            }

            message[0] += flaw == Flaw.ChangesReceivedMessage ? 1 : 0;
            return state;
        }

        public override List<string> OnRestart(ProtocolNode<int[]> node, List<string> state) => state;

        public override void Check(IReadOnlyList<List<string>> nodes)
        {
            Assert.NotEqual(Forbidden, string.Join(',', nodes[0]));
            if (flaw == Flaw.CheckChangesState)
            {
                nodes[0].Sort();
            }

            _firsts.UnionWith(nodes[0].Take(flaw == Flaw.KeepsHistoryInField ? 1 : 0));
            Invariant.Check(_firsts.Count <= 1, "the first message stays the first");
        }

        public override bool IsGoal(IReadOnlyList<List<string>> nodes) => nodes[0].Count == 3;
    }

    private sealed class Ticker : Protocol<int, string>
    {
        public int TicksMax { get; init; } = 2;

        public Action? OnCrash { get; init; }

        public override int Nodes => 1;

        public override int OnStart(ProtocolNode<string> node) => OnTimer(node, -1, "tick");

        public override int OnMessage(ProtocolNode<string> node, int state, int from, string message) => state;

        public override int OnTimer(ProtocolNode<string> node, int state, string timer)
        {
            node.SetTimer(timer);
            return state + 1;
        }

        public override int OnRestart(ProtocolNode<string> node, int state)
        {
            OnCrash?.Invoke();
            return state;
        }

        public override void Check(IReadOnlyList<int> nodes) => Assert.InRange(nodes[0], 0, TicksMax);

        public override bool IsGoal(IReadOnlyList<int> nodes) => nodes[0] > 0;
    }

    private enum Copy
    {
        Now,
    }

    private enum Share
    {
        Now,
    }

    /// <summary>The state is a log and its snapshot. The first message takes the snapshot, and one of the two forgets to copy.</summary>
    private sealed class Snapshots : Protocol<List<List<int>>, Enum>
    {
        public override int Nodes => 1;

        public override List<List<int>> OnStart(ProtocolNode<Enum> node)
        {
            node.Send(0, Copy.Now);
            node.Send(0, Share.Now);
            return [[]];
        }

        public override List<List<int>> OnMessage(ProtocolNode<Enum> node, List<List<int>> state, int from, Enum message)
        {
            if (state is [var log])
            {
                state.Add(message is Copy ? [.. log] : log);
                node.SetTimer("append");
            }

            return state;
        }

        public override List<List<int>> OnTimer(ProtocolNode<Enum> node, List<List<int>> state, string timer)
        {
            state[0].Add(1);
            return state;
        }

        public override List<List<int>> OnRestart(ProtocolNode<Enum> node, List<List<int>> state) => state;

        public override void Check(IReadOnlyList<List<List<int>>> nodes) => Assert.Empty(nodes[0].ElementAtOrDefault(1) ?? []);

        public override bool IsGoal(IReadOnlyList<List<List<int>>> nodes) => nodes[0][0].Count > 0;
    }

    private sealed class Counters(bool isCopied) : IStateSpace<int[], int>
    {
        public int[] Initial() => [0, 0];

        public IEnumerable<int> Steps(int[] state) => Enumerable.Range(0, 2).Where(counter => state[counter] < 2);

        public int[] Next(int[] state, int step)
        {
            int[] next = isCopied ? [.. state] : state;
            next[step]++;
            return next;
        }

        public void Check(int[] state) => Assert.InRange(state.Sum(), 0, 4);

        public bool IsGoal(int[] state) => state is [2, 2];
    }
}
